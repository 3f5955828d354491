import { spawn, type ChildProcess } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Duplex } from 'node:stream'
import type { Kernel } from '../../../main/kernel/kernel.ts'
import { localFiles } from '../../../main/node-commands/clients/local-files.ts'
import type { ProcessContext } from '../../../main/node/runtime/processes/program.ts'
import { signalNumbers, type Signal } from '../../../main/node/runtime/processes/signals.ts'
import type { Gateway } from './gateway.ts'
import { HostTerminal } from './host-terminal.ts'
import { Mirror } from './mirror.ts'

const stepMs = { first: 0.5, max: 64 }
const pauseMs = { idle: 2, busy: 10 }
const readsInput = /^(-|-f=?-|--filename=-|-[qt]*i[qt]*|--stdin.*|--interactive)$/
/** An argument that is a path, after any `--flag=` or `--from-file=key=`. */
const pathArgument =
  /^(--(?:from|set)-file=[\w.-]+=|--[\w-]+=|)(\/(?:root|tmp|etc|opt|home|srv|dev\/fd|dev\/stdin)(?:\/.*)?)$/
const retryNotice = /will retry after (\d+)s/
const passedVariable = /^(KUBE|HELM_|EDITOR$|TERM$|NO_COLOR$)/
/** Stands in for a program that the tool starts, and asks on descriptor 3 for it to be run on the node. */
const relay = `#!/bin/sh\nprintf '%s\\0' "$#" "$0" "$@" >&3\nread -r code <&3\nexit "$code"\n`

/**
 * Runs a real tool in place of a node's process, with that process's files, streams, terminal and signals. The virtual
 * clock advances only while the tool is idle, so the cluster does not notice how slow this computer is.
 */
export class RealRun {
  readonly #context: ProcessContext
  readonly #kernel: Kernel
  readonly #gateway: Gateway
  readonly #mirror: Mirror
  /** The arguments before any `--`. */
  readonly #own: readonly string[]
  /** What the host reported, to be done inside an event. */
  readonly #pending: (() => Promise<void>)[] = []
  #terminal: HostTerminal | undefined
  #releaseKeyboard = (): void => {}
  /** When the tool's next retry is due, by each clock. */
  #retry = { virtual: 0, wall: 0 }
  #isActive = false
  #wake = (): void => {}
  readonly #activity = (): void => {
    this.#isActive = true
    this.#wake()
  }

  constructor(context: ProcessContext, kernel: Kernel, gateway: Gateway) {
    this.#context = context
    this.#kernel = kernel
    this.#gateway = gateway
    const { argv, env, cwd } = context
    this.#own = argv.slice(1, argv.includes('--') ? argv.indexOf('--') : undefined)
    const named = this.#own.flatMap((word) => pathArgument.exec(word)?.[2] ?? [])
    const paths = [env.get('HOME') ?? '/root', '/tmp', cwd, ...named, ...this.#kubeconfigs]
    this.#mirror = new Mirror(
      context.files,
      [...new Set(paths)].filter((path) => !/^\/(dev\/.*)?$/.test(path)),
    )
  }

  async run(executable: string): Promise<number> {
    const context = this.#context
    context.scope.onClose(() => this.#mirror.remove())
    this.#mirror.push()
    for (const path of this.#own.flatMap((word) => /\/dev\/(?:fd\/\d+|stdin)$/.exec(word) ?? []))
      this.#mirror.write(path, Buffer.from(await localFiles(context).readFile(path)).toString('latin1'))
    // kubectl refuses a second restart within one second of the wall clock, however much virtual time has passed.
    if (this.#own.includes('rollout') && this.#own.includes('restart')) {
      this.#kernel.hold(new Promise<void>((resolve) => setTimeout(resolve, 1_000)))
      await context.sleep(0)
    }
    const child = this.#spawn(executable)
    let isOver = false
    child.once('close', () => {
      isOver = true
      this.#activity()
    })
    this.#gateway.listeners.add(this.#activity)
    context.scope.onClose(() => {
      this.#gateway.listeners.delete(this.#activity)
      child.kill('SIGKILL')
      this.#terminal?.close()
    })
    this.#connect(child)
    await this.#pace(child, () => isOver)
    this.#releaseKeyboard()
    this.#mirror.pull()
    const signal = child.signalCode?.slice('SIG'.length) as Signal | undefined
    if (!signal) return child.exitCode!
    context.onSignal(signal, 'default')
    context.kill(signal)
    return 128 + signalNumbers[signal]
  }

  get #kubeconfigs(): string[] {
    const context = this.#context
    return (context.env.get('KUBECONFIG') ?? '').split(':').flatMap((path) => (path ? context.path(path) : []))
  }

  get #hasKeyboard(): boolean {
    const { descriptors, group } = this.#context
    return descriptors[0]?.terminal?.foreground === group
  }

  #spawn(executable: string): ChildProcess {
    const context = this.#context
    const { env, descriptors } = context
    const { root } = this.#mirror
    const editor = (env.get('KUBE_EDITOR') || env.get('EDITOR') || 'vi').split(' ')[0]!
    if (editor.includes('/')) throw new Error(`the real tool would run ${editor} on this computer`)
    for (const name of ['bash', 'diff', editor])
      if (context.which(name)) this.#mirror.write(`/bin/${name}`, relay, 0o755)
    const args = [
      ...this.#own.map((word) => word.replace(pathArgument, `$1${root}$2`)),
      ...context.argv.slice(1 + this.#own.length),
    ]
    const terminal = descriptors.slice(0, 3).find((file) => file?.terminal)?.terminal
    this.#terminal = terminal && new HostTerminal(terminal.columns, terminal.rows)
    const stdio = [0, 1, 2].map((at) => (descriptors[at]?.terminal ? this.#terminal!.device : ('pipe' as const)))
    const [program, ...words] = [...(this.#hasKeyboard ? ['/usr/bin/setsid', '--ctty'] : []), executable, ...args]
    return spawn(program, words, {
      cwd: root + context.cwd,
      stdio: [...stdio, 'pipe'],
      env: {
        ...Object.fromEntries([...env].filter(([name]) => passedVariable.test(name))),
        ...this.#gateway.variables,
        KUBECONFIG: this.#kubeconfigs.map((path) => root + path).join(':'),
        HOME: root + (env.get('HOME') ?? '/root'),
        TMPDIR: join(root, 'tmp'),
        PATH: join(root, 'bin'),
        SHELL: join(root, 'bin/bash'),
        TZ: 'UTC',
        // Halves the tool's CPU time.
        GOGC: 'off',
        GOMAXPROCS: '1',
      },
    })
  }

  #connect(child: ChildProcess): void {
    const context = this.#context
    const later = (work: () => Promise<void>): void => {
      this.#pending.push(work)
      this.#activity()
    }
    for (const signal of ['INT', 'TERM'] as const) context.onSignal(signal, () => child.kill(`SIG${signal}`))
    for (const at of [1, 2]) child.stdio[at]?.on('data', (bytes: Buffer) => later(() => this.#print(at, bytes)))
    const calls = child.stdio[3] as Duplex
    let received = ''
    calls.on('error', () => {})
    calls.on('data', (bytes: Buffer) => {
      const [count, program = '', ...args] = (received += bytes.toString()).split('\0').slice(0, -1)
      if (program === '' || args.length < Number(count)) return
      received = ''
      later(async () => void calls.write(`${await this.#runOnNode([basename(program), ...args])}\n`))
    })
    this.#takeKeyboard()
    const { stdin } = child
    stdin?.on('error', () => {})
    const forward = async (): Promise<void> => {
      for (let bytes; (bytes = await context.read(0)); this.#activity()) stdin!.write(bytes)
      stdin!.end()
    }
    // Reading for a command that does not would take the input from the rest of a script.
    if (stdin && this.#own.some((word) => readsInput.test(word))) void forward()
    else stdin?.end()
  }

  /** Leaves echo, line editing and Ctrl-C to the host's terminal, whose mode the tool controls. */
  #takeKeyboard(): void {
    if (!this.#hasKeyboard) return
    const context = this.#context
    const terminal = context.descriptors[0]!.terminal!
    let isReleased = false
    terminal.raw = true
    this.#releaseKeyboard = () => {
      isReleased = true
      terminal.raw = false
    }
    const forward = async (): Promise<void> => {
      for (let keys; (keys = await context.read(0, undefined, () => isReleased)); this.#activity())
        this.#terminal!.type(keys)
    }
    void forward()
  }

  async #runOnNode(argv: readonly string[]): Promise<number> {
    this.#releaseKeyboard()
    this.#mirror.pull()
    const code = await this.#context.spawn(argv.map((word) => this.#mirror.nodeText(word))).wait()
    this.#mirror.push()
    this.#takeKeyboard()
    this.#activity()
    return code
  }

  #print(descriptor: number, bytes: Buffer): Promise<void> {
    const text = bytes.toString('latin1')
    const delayMs = Number(retryNotice.exec(text)?.[1]) * 1_000
    if (delayMs) this.#retry = { virtual: this.#kernel.now() + delayMs, wall: performance.now() + delayMs }
    return this.#context.write(descriptor, Buffer.from(this.#mirror.nodeText(text), 'latin1'))
  }

  /** A drain retries by the wall clock. A cluster that ran ahead would use up the timeout before the second attempt. */
  get #awaitsRetry(): boolean {
    return this.#kernel.now() >= this.#retry.virtual && performance.now() < this.#retry.wall
  }

  async #pace(child: ChildProcess, isOver: () => boolean): Promise<void> {
    const context = this.#context
    const [, count, unit] = /timeout[= ](\d+)([sm])/.exec(this.#own.join(' ')) ?? []
    // The tool measures its timeout by the wall clock, so the cluster waits for it there.
    const deadline = this.#kernel.now() + (count ? Number(count) * (unit === 'm' ? 60_000 : 1_000) : Infinity)
    const screen = [1, 2, 0].find((at) => context.descriptors[at]?.terminal) ?? 1
    for (let step = stepMs.first, isBusy = true; ;) {
      this.#isActive = false
      this.#kernel.hold(
        new Promise<void>((resolve) => setTimeout((this.#wake = resolve), isBusy ? pauseMs.busy : pauseMs.idle)),
      )
      await context.sleep(0)
      const wasOver = isOver()
      const shown = this.#terminal?.read()
      if (shown?.length) await this.#print(screen, shown)
      for (const work of this.#pending.splice(0)) await work()
      if (wasOver) return
      isBusy = isRunnable(child.pid!)
      if (this.#isActive) step = stepMs.first
      else if (!isBusy && (step < stepMs.max || (this.#kernel.now() < deadline && !this.#awaitsRetry))) {
        await context.sleep(step)
        step = this.#isActive ? stepMs.first : Math.min(step * 2, stepMs.max)
      }
    }
  }
}

/** Whether any thread of a process is doing something other than waiting. */
function isRunnable(pid: number): boolean {
  try {
    const tasks = `/proc/${pid}/task`
    return readdirSync(tasks).some((task) => !readFileSync(`${tasks}/${task}/stat`, 'latin1').includes(') S '))
  } catch {
    // It is ending.
    return true
  }
}
