import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { goFlagValue } from '../lib/go-flags.ts'
import { goError, goFetch, goListen, goRoutes, type GoRoute } from '../network/go-http.ts'
import { canonicalHeader } from '../../kernel/http1.ts'
import { answerOn } from './placeholder.ts'
import { readOptions } from '../lib/options.ts'
import { podinfoOptions } from './options.ts'
import { noteIgnoredOptions } from '../lib/ignored-options.ts'

const json = (value: unknown, status = 200): HttpResponse =>
  textResponse(status, JSON.stringify(value, null, 2), 'application/json; charset=utf-8')

const unsimulated = [
  'cache-server',
  'secure-port',
  'random-delay',
  'random-error',
  'stress-cpu',
  'stress-memory',
  'config-path',
  'prefix',
]
const delaySecondsMax = 300

/** Reads an option from its command-line flag, or else from its `PODINFO_*` environment variable. */
function option(context: ProcessContext, name: string): string | undefined {
  return goFlagValue(context, name) ?? context.env.get(`PODINFO_${name.toUpperCase().replaceAll('-', '_')}`)
}

/** podinfo: serves details of its pod, switchable health endpoints, and an echo through its backend. */
export const podinfo: Program = async (context) => {
  const { version } = context.settings as { readonly version: string }
  if ((await readOptions(context, podinfoOptions)).flags.has('version')) {
    await context.stdout.write(`${version}\n`)
    return 0
  }
  const log = (msg: string, fields: object = {}, level = 'info'): Promise<void> =>
    context.stderr.write(`${JSON.stringify({ level, ts: new Date(context.clock.now()), msg, ...fields })}\n`)
  const stopping = context.untilSignal('TERM', 'INT')
  context.useMemory(20 * 1_048_576)
  const port = option(context, 'port') ?? '9898'
  await log('Starting podinfo', { version, port })
  for (const name of unsimulated)
    if (!/^(?:|false|0|\/)$/.test(option(context, name) ?? ''))
      context.notSimulated(`podinfo --${name}`, 'it has no effect', { manual: 'differences.md#what-programs-lack' })
  let panic!: (code: number) => void
  const panicked = new Promise<number>((resolve) => (panic = resolve))
  const handler = goRoutes(podinfoRoutes(context, version, () => panic(255)))
  if (!(await goListen(context, Number(port), handler, option(context, 'host')))) return 1
  await log('Starting HTTP Server.', { addr: `:${port}` })
  for (const name of ['port-metrics', 'grpc-port'])
    if (Number(option(context, name)) > 0) answerOn(context, Number(option(context, name)))
  return Promise.race([panicked, stopping.then(() => 0)])
}

function podinfoRoutes(context: ProcessContext, version: string, panic: () => void): Record<string, GoRoute> {
  const healthy = option(context, 'unhealthy') !== 'true'
  let ready = option(context, 'unready') !== 'true'
  const health = (ok: boolean): HttpResponse => (ok ? json({ status: 'OK' }) : textResponse(503, ''))
  const setReady =
    (value: boolean): GoRoute =>
    ({ method }) => {
      if (method === 'POST') ready = value
      return textResponse(method === 'POST' ? 202 : 405, '')
    }
  const info = (): HttpResponse =>
    json({
      hostname: context.hostname,
      version,
      revision: '',
      color: option(context, 'ui-color') ?? '#34577c',
      logo: option(context, 'ui-logo') ?? '',
      message: option(context, 'ui-message') ?? `greetings from podinfo v${version}`,
      goos: 'linux',
      goarch: 'amd64',
      num_cpu: String(context.limits.machineCpus),
    })
  const echo: GoRoute = async ({ body }) => {
    const text = new TextDecoder().decode(body)
    const backend = option(context, 'backend-url')
    if (!backend) return textResponse(202, text)
    const reply = await goFetch(context, backend, { method: 'POST', text })
    return json([reply.ok ? reply.text : `backend ${backend} call failed ${reply.error}`])
  }
  return {
    '/': ({ path }) => (path === '/' ? info() : goError('404 page not found', 404)),
    '/api/info': info,
    '/version': () => json({ commit: '', version }),
    '/healthz': () => health(healthy),
    '/readyz': () => health(ready),
    '/readyz/enable': setReady(true),
    '/readyz/disable': setReady(false),
    '/env': () => json([...context.env].map((pair) => pair.join('='))),
    '/headers': ({ headers }) =>
      json(Object.fromEntries(Object.entries(headers).map(([name, value]) => [canonicalHeader(name), [value]]))),
    '/echo': echo,
    '/api/echo': echo,
    '/metrics': () => textResponse(200, ''),
    '/panic': () => (panic(), new Promise(() => {})),
    '/status/': ({ path }) => {
      const status = Number(/^\/status\/([2-5]\d\d)$/.exec(path)?.[1])
      return status ? json({ status }, status) : goError('404 page not found', 404)
    },
    '/delay/': async ({ path }) => {
      const delay = Number(/^\/delay\/(\d+)$/.exec(path)?.[1] ?? NaN)
      if (!(delay <= delaySecondsMax)) return goError(`the delay must be 0 to ${delaySecondsMax} seconds`, 400)
      await context.sleep(delay * 1_000)
      return json({ delay })
    },
  }
}

/** `podcli check http ADDRESS`, which podinfo's manifests use as their probes. */
export const podcli: Program = async (context) => {
  const [, command, protocol, address] = context.argv
  if (command !== 'check' || protocol !== 'http' || !address) {
    context.notSimulated('this podcli command', 'only "podcli check http ADDRESS" works', {
      manual: 'differences.md#what-programs-lack',
      fatal: true,
    })
    return 1
  }
  noteIgnoredOptions(context, 'podcli')
  const reply = await goFetch(context, /^https?:/.test(address) ? address : `http://${address}`, { timeoutMs: 5_000 })
  const passed = reply.ok && reply.status < 400
  await context.stderr.write(`check ${passed ? 'succeed' : 'failed'}: ${reply.ok ? reply.status : reply.error}\n`)
  return passed ? 0 : 1
}
