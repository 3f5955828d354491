import type { Kernel } from '../../kernel/kernel.ts'
import type { Machine } from '../../kernel/machine.ts'

/** A command line that a shell on a node's terminal has run. */
export interface FinishedCommand {
  readonly text: string
  readonly machine: string
  readonly startedAt: number
  readonly exitCode: number
  /** What the terminal showed meanwhile, up to a limit. */
  readonly output: string
  /** False if it ran only the shell's builtins, such as `echo`. */
  readonly startedProcess: boolean
}

type Listener = (command: FinishedCommand) => void

export const outputLengthMax = 256 * 1024
const listeners = new WeakMap<Kernel, Set<Listener>>()

/** `listener` is called inside an event, and must not change the simulation. */
export function onFinishedCommand(kernel: Kernel, listener: Listener): () => void {
  const ofKernel = listeners.get(kernel) ?? new Set()
  listeners.set(kernel, ofKernel.add(listener))
  return () => ofKernel.delete(listener)
}

/** Collects what one terminal shows during each command line, while there are listeners. */
export class CommandCapture {
  readonly #kernel: Kernel
  readonly #machine: string
  readonly #nextPid: () => number
  #running:
    | {
        readonly text: string
        readonly startedAt: number
        readonly firstPid: number
        readonly decoder: InstanceType<typeof TextDecoder>
      }
    | undefined
  #output = ''

  constructor({ kernel, name }: Machine, nextPid: () => number) {
    this.#kernel = kernel
    this.#machine = name
    this.#nextPid = nextPid
  }

  begin(text: string): void {
    const isWanted = Boolean(listeners.get(this.#kernel)?.size)
    this.#running = isWanted
      ? { text, startedAt: this.#kernel.now(), firstPid: this.#nextPid(), decoder: new TextDecoder() }
      : undefined
    this.#output = ''
  }

  add(bytes: Uint8Array): void {
    if (!this.#running || this.#output.length >= outputLengthMax) return
    this.#output += this.#running.decoder.decode(bytes, { stream: true })
  }

  end(exitCode: number): void {
    if (!this.#running) return
    const { text, startedAt, firstPid } = this.#running
    const startedProcess = this.#nextPid() !== firstPid
    const command = { text, machine: this.#machine, startedAt, exitCode, output: this.#output, startedProcess }
    this.#running = undefined
    this.#output = ''
    for (const listener of listeners.get(this.#kernel) ?? []) listener(command)
  }
}
