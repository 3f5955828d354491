import { withCarriageReturns } from '../../text/marked-output.ts'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { TerminalTarget } from '../../../preload/contract/terminal.ts'
import type { ConsoleBridge, LoginEvent, LoginInput } from '../../cluster/console/console-services.ts'
import type { ConsoleOpen } from '../../cluster/console/console-sessions.ts'
import { jumpHostLogin } from '../../cluster/console/jump-host-login.ts'
import { notice, type Backend, type BackendListener, type TerminalSize } from './backend.ts'

type SimulatedTarget = Exclude<TerminalTarget, { kind: 'shell' }>
type LoginStart = Pick<ConsoleOpen, 'cwd' | 'variables'>

const retryMs = 250
const windowBytes = 4 * 1024
/** Undoes what a full-screen program left on: the alternate screen, mouse reports and other modes. */
const restoreScreen = '\x1b[?1047l\x1b[?1000l\x1b[!p'

/** An exam stops the clusters of tasks that were left long ago, which is no fault. */
const examReturnNotice =
  'Welcome back. Your objects and files were kept while this task was closed. Use ssh to log in again.'

/** Counts down, because the console's socket counts up and both share one recording. */
let nextId = -1

/** A login in the cluster thread that outlives reboots of its node and restarts of the lab. */
export class SimulatedLogin implements Backend {
  readonly #target: SimulatedTarget
  readonly #thread: () => ConsoleBridge | undefined
  readonly #listener: BackendListener
  readonly #start: LoginStart
  #size: TerminalSize
  #connection: { readonly bridge: ConsoleBridge; readonly stop: () => void } | undefined
  #id = 0
  #state: 'starting' | 'connected' | 'reconnecting' | 'awaiting-enter' = 'starting'
  #decoder = new TextDecoder()
  #typedAhead = ''
  #lastReason = ''
  #hasConnected = false
  #unacknowledged = 0
  #paused = false
  #retry: NodeJS.Timeout | undefined

  constructor(
    target: SimulatedTarget,
    thread: () => ConsoleBridge | undefined,
    size: TerminalSize,
    listener: BackendListener,
    { cwd = '/root/workspace', variables }: { [K in keyof LoginStart]?: LoginStart[K] | undefined } = {},
  ) {
    this.#start = { cwd, ...(variables && { variables }) }
    this.#target = target
    this.#thread = thread
    this.#size = size
    this.#listener = listener
    this.#connect()
  }

  write(data: string | Buffer): void {
    if (this.#state === 'awaiting-enter' && data === '\r') {
      this.#state = 'starting'
      this.#connect()
    } else if (this.#state === 'awaiting-enter' || this.#state === 'reconnecting') {
      // Not queued: it could run much later, and in another lab.
      throw new BridgeError({ code: 'unavailable', message: 'the terminal is not connected to its node' })
    } else if (this.#connection) {
      this.#send({ type: 'input', id: this.#id, bytes: Buffer.from(data).toString('base64') })
    } else this.#typedAhead += data.toString()
  }

  resize(size: TerminalSize): void {
    this.#size = size
    this.#send({ type: 'resize', id: this.#id, ...size })
  }

  setPaused(paused: boolean): void {
    this.#paused = paused
    this.#acknowledge()
  }

  close(): Promise<void> {
    this.#exit(0)
    return Promise.resolve()
  }

  get isLost(): boolean {
    return this.#state === 'reconnecting'
  }

  get #isExam(): boolean {
    return this.#target.kind === 'node' && this.#target.machine === jumpHostLogin
  }

  #connect(): void {
    const bridge = this.#thread()
    if (!bridge) return this.#wait('The lab is not running')
    this.#id = nextId--
    this.#unacknowledged = 0
    this.#decoder = new TextDecoder()
    const stop = bridge.listen(
      'console.login',
      {
        type: 'open',
        id: this.#id,
        tty: true,
        isInWindow: true,
        takesMarks: !this.#isExam,
        stdin: true,
        windowBytes,
        ...this.#size,
        ...loginFor(this.#target, this.#start),
      },
      (event) => this.#receive(event),
      () => this.#lost('The lab stopped'),
    )
    this.#connection = { bridge, stop }
    if (this.#typedAhead) this.write(this.#typedAhead)
    this.#typedAhead = ''
  }

  #receive(event: LoginEvent): void {
    if (event.type === 'unreachable') return this.#lost(event.reason)
    if (event.type === 'blocked') return this.#listener.onData(notice(`The lab is ${event.message}`))
    if (event.type === 'exit') return event.lost ? this.#lost('Connection lost') : this.#exit(event.exitCode)
    if (this.#state === 'reconnecting' && (this.#hasConnected || !this.#isExam))
      this.#listener.onData(notice(this.#isExam ? examReturnNotice : 'Reconnected'))
    this.#hasConnected = true
    this.#state = 'connected'
    this.#lastReason = ''
    this.#unacknowledged += event.bytes.length
    const data = this.#decoder.decode(event.bytes, { stream: true })
    this.#listener.onData(data, event.marks && withCarriageReturns(event.marks, data))
    this.#acknowledge()
  }

  #acknowledge(): void {
    if (this.#paused || this.#unacknowledged < windowBytes / 2) return
    this.#send({ type: 'acknowledge', id: this.#id, count: this.#unacknowledged })
    this.#unacknowledged = 0
  }

  #lost(reason: string): void {
    this.#disconnect()
    if (this.#state === 'connected') this.#listener.onData(restoreScreen, [[0, 0, { type: 'lost' }]])
    if (this.#target.kind === 'container') {
      // Its command must not run again unasked, and the pod may be a different one by now.
      this.#state = 'awaiting-enter'
      this.#listener.onData(notice(`${reason}. Press Enter to reconnect.`))
    } else {
      this.#state = 'reconnecting'
      this.#wait(reason)
    }
  }

  #wait(reason: string): void {
    // An exam's window says by itself that a task is being prepared, or has failed.
    if (reason !== this.#lastReason && !this.#isExam) this.#listener.onData(notice(`${reason}. Waiting to connect…`))
    this.#lastReason = reason
    this.#retry = setTimeout(() => this.#connect(), retryMs).unref()
  }

  #exit(exitCode: number): void {
    this.#disconnect()
    this.#listener.onExit(exitCode)
  }

  #disconnect(): void {
    clearTimeout(this.#retry)
    this.#connection?.stop()
    this.#connection = undefined
  }

  #send(input: LoginInput): void {
    // A failure means the thread ended, which the login stream reports.
    this.#connection?.bridge.call('console.input', input).catch(() => {})
  }
}

function loginFor(target: SimulatedTarget, start: LoginStart): Pick<ConsoleOpen, 'machine' | 'argv'> & LoginStart {
  if (target.kind === 'node') return { machine: target.machine, ...start }
  const flags = ['--kubeconfig=/etc/kubernetes/admin.conf', `--namespace=${target.namespace}`]
  if (target.container) flags.push(`--container=${target.container}`)
  const command = target.command?.length ? target.command : ['sh']
  // A name must not be read as a flag.
  const pod = /^[a-z]/.test(target.pod) ? target.pod : `pod/${target.pod}`
  return { machine: '', argv: ['kubectl', 'exec', '-it', ...flags, pod, '--', ...command] }
}
