import { absolutePath } from '../../../node/runtime/files/path.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { formatDate } from '../../lib/date-text.ts'
import type { OptionTable } from '../../lib/option-table.ts'
import { readOptions } from '../../lib/options.ts'
import { bindAll, portNumber, splitHostPort } from '../../network/bind.ts'
import { logDate } from '../../network/http-text.ts'
import { gunicornOptions } from '../../servers/options.ts'
import { isApplication, refusal, splitTarget, startFailure, valueIn } from './application.ts'
import { raise } from './exceptions.ts'
import { load } from './execute.ts'
import type { Machine } from './machine.ts'
import { interpreterBytes, Run, startInterpreter, versionOf } from './run.ts'
import { builtInPackages } from './site-packages.ts'
import { Native, Raised, type Instance, type Steps } from './values.ts'

const workersMax = 64
const bindAttempts = 5

const options: OptionTable = {
  ...gunicornOptions,
  simulated: '-b,--bind= -w,--workers= -k,--worker-class= --threads= --chdir= --access-logfile= --log-level=',
  noEffect: gunicornOptions.noEffect!.replace('--pythonpath=', ''),
  notSimulated: `${gunicornOptions.notSimulated} --pythonpath=`,
  version: ['-v,--version', `gunicorn (version ${builtInPackages.get('gunicorn')!.version})`],
}

/** gunicorn, for Flask applications. One interpreter answers all requests, and the workers only use memory. */
export const gunicorn: Program = async (context) => {
  await startInterpreter(context)
  return runGunicorn(context, context.argv.slice(1), Boolean(context.env.get('PYTHONUNBUFFERED')))
}

export async function runGunicorn(
  context: ProcessContext,
  given: readonly string[],
  unbuffered: boolean,
): Promise<number> {
  const { env, pid } = context
  const words = [...(env.get('GUNICORN_CMD_ARGS')?.replace(/["']/g, '').match(/\S+/g) ?? []), ...given]
  const { values, operands } = await readOptions(context, options, { words, command: 'gunicorn' })
  const fail = (text: string, code: number): Promise<number> => context.stderr.write(text).then(() => code)
  const count = values.get('w') ?? env.get('WEB_CONCURRENCY') ?? '1'
  if (!/^\d+$/.test(count))
    return fail(
      `usage: gunicorn [OPTIONS] [APP_MODULE]\ngunicorn: error: argument -w/--workers: invalid int value: '${count}'\n`,
      2,
    )
  const bind = values.get('b') ?? (env.has('PORT') ? `0.0.0.0:${env.get('PORT')}` : '127.0.0.1:8000')
  const kind = values.get('k') ?? 'sync'
  const accessLog = values.get('access-logfile')
  if (context.files.exists(context.path('gunicorn.conf.py'))) throw refusal('gunicorn with gunicorn.conf.py')
  if (/^(?:unix|fd):/.test(bind)) throw refusal('gunicorn --bind without a TCP port')
  if (kind !== 'sync' && kind !== 'gthread') throw refusal(`gunicorn --worker-class ${kind}`)
  if (accessLog !== undefined && accessLog !== '-') throw refusal('gunicorn --access-logfile with a file')
  if (Number(count) < 1 || Number(count) > workersMax) throw refusal(`gunicorn with ${count} workers`)
  if (operands.length === 0) return fail('\nError: No application module specified.\n', 1)
  const [name, portText] = bind.includes(':') ? splitHostPort(bind.replace('tcp://', '')) : [bind, '8000']
  const [host, port] = [name || '0.0.0.0', portNumber(portText)]
  if (port === undefined) return fail(`\nError: '${portText}' is not a valid port number.\n\n`, 1)
  context.cwd = absolutePath(context.cwd, values.get('chdir') ?? '.')
  if (!context.files.exists(context.cwd)) return fail(`Error: can't chdir to '${values.get('chdir')}'\n`, 1)

  const isQuiet = /^(?:warning|error|critical)$/i.test(values.get('log-level') ?? '')
  const log = (level: 'INFO' | 'ERROR', text: string, from = pid): void => {
    const time = formatDate('%Y-%m-%d %H:%M:%S', context.clock.now())
    if (level === 'ERROR' || !isQuiet) void context.stderr.write(`[${time} +0000] [${from}] [${level}] ${text}\n`)
  }
  log('INFO', `Starting gunicorn ${builtInPackages.get('gunicorn')!.version}`)
  if (!(await untilFree(context, host, port, (text) => log('ERROR', text)))) return 1
  log('INFO', `Listening at: http://${host.includes(':') ? `[${host}]` : host}:${port} (${pid})`)
  log('INFO', `Using worker: ${Number(values.get('threads')) > 1 ? 'gthread' : kind}`)
  const first = context.startIdle({ title: context.argv, memoryBytes: interpreterBytes }, Number(count))
  const workers = Array.from({ length: Number(count) }, (_, index) => first + index)
  for (const worker of workers) log('INFO', `Booting worker with pid: ${worker}`, worker)
  const logExits = (): void => workers.forEach((worker) => log('INFO', `Worker exiting (pid: ${worker})`, worker))
  const logRequest = new Native('log', (_, [client, line, status, bytes, referrer, agent]) => {
    const time = logDate(context.clock.now())
    if (accessLog)
      void context.stdout.write(
        `${String(client)} - - [${time}] "${String(line)}" ${Number(status)} ${Number(bytes)} "${String(referrer)}" "${String(agent)}"\n`,
      )
    return null
  })

  const run = new Run(context, { version: versionOf(context), argv: ['gunicorn', ...given], unbuffered, file: '' })
  return run.main(function* (machine) {
    const stopped = context.untilSignal('TERM', 'INT', 'QUIT')
    const found = yield* findApplication(machine, operands[0]!)
    if ('code' in found) {
      if (found.code === 3) log('ERROR', `Exception in worker process\n${found.text}`, first)
      else void context.stderr.write(`${found.text}\n`)
      logExits()
      log('ERROR', `Worker (pid:${first}) exited with code ${found.code}`)
      log('ERROR', 'Shutting down: Master')
      log('ERROR', `Reason: ${found.code === 3 ? 'Worker failed to boot' : 'App failed to load'}.`)
      return raise('SystemExit', BigInt(found.code))
    }
    const server = yield* machine.call(yield* machine.attribute(found, '_listen'), [
      host,
      BigInt(port),
      'gunicorn',
      logRequest,
    ])
    const signal = yield* machine.wait(stopped)
    log('INFO', `Handling signal: ${signal.toLowerCase()}`)
    if (signal === 'TERM') yield* machine.call(yield* machine.attribute(found, '_drain'), [server])
    logExits()
    log('INFO', 'Shutting down: Master')
  })
}

/** Waits for the address as gunicorn does. Returns false if it cannot be bound. */
async function untilFree(
  context: ProcessContext,
  host: string,
  port: number,
  log: (text: string) => void,
): Promise<boolean> {
  const address = `('${host}', ${port})`
  for (let attempt = 0; attempt < bindAttempts; attempt++) {
    const failure = bindAll(context, [host], port, () => {})
    if (!failure) return true
    if (failure.code !== 'ENOTFOUND')
      log(`${failure.code === 'EADDRINUSE' ? 'Connection in use' : 'Invalid address'}: ${address}`)
    log(`connection to ${address} failed: [Errno ${failure.errno}] ${failure.message}`)
    await context.sleep(1000)
  }
  log(`Can't connect to ${address}`)
  return false
}

/** Returns the application, or the exit code and the text of a worker that cannot load it. */
function* findApplication(
  machine: Machine,
  target: string,
): Steps<Instance | { readonly code: 3 | 4; readonly text: string }> {
  const [name, given] = splitTarget(target)
  const expression = given || 'application'
  try {
    const value = yield* valueIn(machine, yield* load(machine, name), expression)
    if (isApplication(value)) return value
    if (value === undefined)
      return { code: 4, text: `Failed to find attribute '${expression.split('(')[0]}' in '${name}'.` }
    if (!(yield* machine.call(machine.builtins.get('callable')!, [value])))
      return { code: 4, text: 'Application object must be callable.' }
    throw refusal('gunicorn without a Flask application')
  } catch (error) {
    if (!(error instanceof Raised) || error.value.class.name === 'SystemExit') throw error
    return { code: 3, text: (yield* startFailure(machine, error)).trimEnd() }
  }
}
