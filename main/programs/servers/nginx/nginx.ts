import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { bindAddress, BindError } from '../../network/bind.ts'
import { answer } from './answer.ts'
import { ConfigError, setting } from './config.ts'
import { Limits } from './limits.ts'
import { loadConfiguration, type Loaded } from './load.ts'
import { logTime } from './log-time.ts'
import { logError } from './logs.ts'
import type { ServerCounters, Worker } from './request.ts'
import { createRuntimeFiles } from './runtime-files.ts'
import type { Site } from './site.ts'
import { manual } from './support.ts'

const mebibyte = 1_048_576
const compiler = 'built by gcc 12.2.0 (Debian 12.2.0-14+deb12u1)'
const usageText = `Usage: nginx [-?hvVtTq] [-s signal] [-p prefix]
             [-e filename] [-c filename] [-g directives]
`

/** nginx: serves files, redirects, fixed responses and proxied backends. `support.ts` classifies its directives. */
export const nginx: Program = async (context) => {
  const version = (context.settings as { readonly version?: string } | undefined)?.version ?? '1.29.4'
  const options = readOptions(context.argv.slice(1))
  if (typeof options === 'string') {
    await context.stderr.write(`nginx: ${options}\n`)
    return 1
  }
  const has = (letters: string): boolean => [...letters].some((letter) => options.has(letter))
  if (has('?hvV')) {
    const build = `${compiler}\nbuilt with OpenSSL 3.0.17 1 Jul 2025\nTLS SNI support enabled\nconfigure arguments: --prefix=/etc/nginx\n`
    await context.stderr.write(`nginx version: nginx/${version}\n${has('?h') ? usageText : has('V') ? build : ''}`)
    if (!has('tT')) return 0
  }
  if (has('p')) throw new NotSimulatedError('nginx -p', 'the prefix is always /etc/nginx', { manual })
  const file = absolutePath('/etc/nginx', options.get('c') ?? 'nginx.conf')
  const load = (process: ProcessContext): Promise<Loaded> => loadConfiguration(process, file, options.get('g') ?? '')
  try {
    const loaded = await load(context)
    if (has('tT')) return await reportTest(context, file, loaded, has('q'), has('T'))
    if (has('s')) return await signalMaster(context, options.get('s')!)
    if (setting([loaded.site.main], 'daemon') === 'off') return await new Master(context, version, load).run(loaded)
    for (const [host, port] of addressesOf(loaded.site)) bindAddress(context, host, port)
    const daemon: Program = async (child) => {
      try {
        return await new Master(child, version, load).run(await load(child))
      } catch (error) {
        return fail(child, error)
      }
    }
    context.fork(daemon, { newGroup: true })
    // The listeners are open when the real command returns.
    await context.sleep(20)
    return 0
  } catch (error) {
    await fail(context, error)
    if (has('tT')) await context.stderr.write(`nginx: configuration file ${file} test failed\n`)
    return 1
  }
}

/** Returns the options by letter, or the error. */
function readOptions(words: readonly string[]): Map<string, string> | string {
  const options = new Map<string, string>()
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!
    if (!word.startsWith('-')) return `invalid option: "${word}"`
    for (let at = 1; at < word.length; at++) {
      const letter = word[at]!
      if (!'?hvVtTqscgpe'.includes(letter)) return `invalid option: "${letter}"`
      const value = 'scgpe'.includes(letter) ? word.slice(at + 1) || words[++index] : ''
      const kind = { s: 'parameter', g: 'parameter', p: 'directory name' }[letter] ?? 'file name'
      if (value === undefined) return `option "-${letter}" requires ${kind}`
      options.set(letter, value)
      if (value !== '') break
    }
  }
  return options
}

async function reportTest(
  context: ProcessContext,
  file: string,
  { includes }: Loaded,
  quiet: boolean,
  dump: boolean,
): Promise<number> {
  if (!quiet)
    await context.stderr.write(
      `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful\n`,
    )
  if (dump)
    for (const { path, text } of [{ path: file, text: context.files.readText(file) }, ...[...includes.values()].flat()])
      await context.stdout.write(`# configuration file ${path}:\n${text}\n`)
  return 0
}

/** The text to log for a failure to load or listen. A limit of the simulation is shown as a note instead. */
function failureText(context: ProcessContext, error: unknown): string | undefined {
  if (error instanceof ConfigError) return error.message
  if (error instanceof BindError) {
    const { code, host, port, errno, message } = error
    return code === 'ENOTFOUND'
      ? `host not found in "${host}:${port}" of the "listen" directive`
      : `bind() to ${host}:${port} failed (${errno}: ${message})`
  }
  if (!(error instanceof NotSimulatedError)) throw error
  context.notSimulated(error.feature, error.instead, { manual })
  return undefined
}

async function fail(context: ProcessContext, error: unknown): Promise<number> {
  const text = failureText(context, error)
  const { pid } = context
  if (text) await context.stderr.write(`${logTime(context)} [emerg] ${pid}#${pid}: ${text}\nnginx: [emerg] ${text}\n`)
  return 1
}

async function signalMaster(context: ProcessContext, signal: string): Promise<number> {
  const master = context.processes().find((entry) => entry.command.join(' ').startsWith('nginx: master'))
  const name = ({ stop: 'TERM', quit: 'QUIT', reload: 'HUP', reopen: 'USR1' } as const)[signal]
  if (!name) {
    await context.stderr.write(`nginx: invalid option: "-s ${signal}"\n`)
    return 1
  }
  if (!master) {
    await context.stderr.write(`nginx: [error] open() "/run/nginx.pid" failed (2: No such file or directory)\n`)
    return 1
  }
  await context.stderr.write(`${logTime(context)} [notice] ${context.pid}#${context.pid}: signal process started\n`)
  context.find(master.pid)?.kill(name)
  return 0
}

/** A wildcard listener also serves the specific addresses on its port, so those need no socket of their own. */
function addressesOf({ servers }: Site): [host: string, port: number][] {
  const all = servers.flatMap(({ ports }) => ports)
  const own = all.filter((one) => one.address === '*' || !all.some((it) => it.address === '*' && it.port === one.port))
  return [
    ...new Map(own.map(({ address, port }) => [`${address}:${port}`, [address, port] as [string, number]])).values(),
  ]
}

const workerTitle: readonly string[] = ['nginx: worker process']

class Master {
  readonly #context: ProcessContext
  readonly #version: string
  readonly #load: (context: ProcessContext) => Promise<Loaded>
  readonly #listeners = new Map<string, (graceful?: boolean) => void>()
  readonly #counters: ServerCounters = { requests: 0, active: 0, workerPid: 0 }
  readonly #limits = new Limits()
  #worker!: Worker

  constructor(context: ProcessContext, version: string, load: (context: ProcessContext) => Promise<Loaded>) {
    this.#context = context
    this.#version = version
    this.#load = load
  }

  /** Throws BindError or ConfigError. */
  async run(loaded: Loaded): Promise<number> {
    const context = this.#context
    const { site } = loaded
    this.#apply(loaded)
    const failure = createRuntimeFiles(context, site)
    if (failure) throw new ConfigError(failure)
    context.useMemory(2.5 * mebibyte)
    const count = site.workerProcesses === 'auto' ? context.limits.machineCpus : Math.max(1, site.workerProcesses)
    ;(context as { title?: readonly string[] }).title = ['nginx: master process', 'nginx', ...context.argv.slice(1)]
    const worker = {
      title: workerTitle,
      memoryBytes: 2 * mebibyte,
      ...(loaded.account && { user: loaded.account.name }),
    }
    this.#counters.workerPid = context.startIdle(worker, count)
    const workers = Array.from({ length: count }, (_, index) => this.#counters.workerPid + index)
    this.#notice(
      'using the "epoll" event method',
      `nginx/${this.#version}`,
      compiler,
      'OS: Linux 6.1.0-40-amd64',
      'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
      'start worker processes',
      ...workers.map((pid) => `start worker process ${pid}`),
    )
    context.onSignal('HUP', () => void this.#reload())
    context.onSignal('USR1', () => {})
    const signal = await context.untilSignal('TERM', 'INT', 'QUIT')
    if (signal === 'QUIT') {
      this.#notice(`signal 3 (SIGQUIT) received, shutting down`)
      for (const stop of this.#listeners.values()) stop(true)
      while (this.#counters.active > 0) await context.sleep(20)
    } else this.#notice(`signal ${signal === 'TERM' ? 15 : 2} (SIG${signal}) received, exiting`)
    this.#notice(...workers.map((pid) => `worker process ${pid} exited with code 0`), 'exit')
    return 0
  }

  async #reload(): Promise<void> {
    const context = this.#context
    this.#notice('signal 1 (SIGHUP) received, reconfiguring', 'reconfiguring')
    try {
      this.#apply(await this.#load(context))
      this.#notice('start worker processes')
    } catch (error) {
      const text = failureText(context, error)
      if (text) logError(context, [this.#worker.site.main], 'emerg', context.pid, [text])
    }
  }

  #apply(loaded: Loaded): void {
    const context = this.#context
    this.#worker = { ...loaded, context, version: this.#version, limits: this.#limits, counters: this.#counters }
    const wanted = addressesOf(loaded.site)
    for (const [key, stop] of this.#listeners) {
      if (wanted.some((address) => address.join(':') === key)) continue
      stop()
      this.#listeners.delete(key)
    }
    for (const [host, port] of wanted) {
      if (this.#listeners.has(`${host}:${port}`)) continue
      const stop = context.serveHttp(
        port,
        (exchange) => void answer(this.#worker, exchange, port),
        bindAddress(context, host, port),
        this.#securityOf(port),
      )
      this.#listeners.set(`${host}:${port}`, stop)
    }
  }

  /** Certificates are looked up per handshake, because a reload can replace them while the listener stays open. */
  #securityOf(port: number): TlsServer | undefined {
    const first = this.#worker.tls.serverOn(port)
    return (
      first && { ...first, certificateFor: (name) => (this.#worker.tls.serverOn(port) ?? first).certificateFor(name) }
    )
  }

  #notice(...lines: string[]): void {
    // Images before 1.19 log at level `warn`, but share the newer images' configuration file here.
    if (/^1\.(?:\d|1[0-8])\./.test(this.#version)) return
    logError(this.#context, [this.#worker.site.main], 'notice', this.#context.pid, lines)
  }
}
