import type { HttpRequest, HttpResponse, ServerExchange } from '../../../kernel/http.ts'
import { FileError } from '../../../node/file-error.ts'
import { bodyBytes } from '../../../kernel/http1.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { goError, goListen } from '../../network/go-http.ts'
import { splitHostPort } from '../../network/bind.ts'
import { logDate } from '../../network/http-text.ts'
import { readConfiguration, type RegistryConfiguration } from './configuration.ts'
import { DistributionApi, jsonResponse } from './distribution-api.ts'
import { htpasswdCheck } from './htpasswd.node.ts'
import { RegistryError } from './registry-error.ts'
import { RegistryStorage } from './storage.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { noteIgnoredOptions } from '../../lib/ignored-options.ts'

const hashMsPerByte = 1 / 100_000

/** Simulates `registry serve CONFIG` from the CNCF Distribution project. */
export const registry: Program = async (context) => {
  const [, command, path] = context.argv
  if (command !== 'serve' || path === undefined) {
    context.notSimulated('this registry command', 'only "registry serve CONFIG" works', {
      manual: 'differences.md#what-programs-lack',
      fatal: true,
    })
    return 1
  }
  noteIgnoredOptions(context, 'registry')
  let configuration: RegistryConfiguration
  try {
    configuration = readConfiguration(context, path)
  } catch (error) {
    if (error instanceof NotSimulatedError) throw error
    await context.stderr.write(`configuration error: ${path}: ${(error as Error).message}\n`)
    return 1
  }
  const log = (level: string, message: string): Promise<void> =>
    context.stderr.write(`time="${new Date(context.clock.now()).toISOString()}" level=${level} msg="${message}"\n`)
  const { address, ignored } = configuration
  for (const key of ignored)
    context.notSimulated(`the registry setting ${key}`, 'it has no effect', {
      manual: 'differences.md#what-programs-lack',
    })
  const answer = answering(context, configuration)
  const serve = async (exchange: ServerExchange): Promise<void> => {
    const { method, path } = exchange.request
    const { status, headers, body } = await answer(exchange.request)
    exchange.respond({ status, headers: { ...headers, 'docker-distribution-api-version': 'registry/2.0' }, body })
    const line = `[${logDate(context.clock.now())}] "${method} ${path} HTTP/1.1" ${status} ${bodyBytes(body).length}`
    await context.stdout.write(`${exchange.source.address} - - ${line}\n`)
  }
  const [host, port] = splitHostPort(address)
  if (!(await goListen(context, Number(port), (exchange) => void serve(exchange), host))) return 1
  context.useMemory(16 * 1024 ** 2)
  await log('info', `listening on ${host || '[::]'}:${port}`)
  await context.untilSignal('TERM', 'INT')
  return 0
}

function answering(
  context: ProcessContext,
  { rootDirectory, deletes, htpasswd }: RegistryConfiguration,
): (request: HttpRequest) => Promise<HttpResponse> {
  const storage = new RegistryStorage(context.files, rootDirectory)
  const api = new DistributionApi(storage, () => context.random.uuid(), deletes)
  const permits = htpasswd && htpasswdCheck(context, htpasswd.path)
  return async (request) => {
    if (request.path === '/') return { status: 200, headers: { 'cache-control': 'no-cache' } }
    if (request.path === '/v2') return { status: 301, headers: { location: '/v2/' } }
    await context.work(0.2 + bodyBytes(request.body).length * hashMsPerByte)
    try {
      if (permits && !(await permits(request.headers.authorization ?? '')))
        return errorResponse(new RegistryError('UNAUTHORIZED'), {
          'www-authenticate': `Basic realm=${JSON.stringify(htpasswd.realm)}`,
        })
      return api.answer(request) ?? goError('404 page not found', 404)
    } catch (error) {
      if (error instanceof RegistryError) return errorResponse(error)
      if (!(error instanceof FileError)) throw error
      return errorResponse(new RegistryError('UNKNOWN', `${error.path}: ${error.message}`))
    }
  }
}

const errorResponse = ({ status, code, message }: RegistryError, headers = {}): HttpResponse =>
  jsonResponse(status, { errors: [{ code, message }] }, headers)
