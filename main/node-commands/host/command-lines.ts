import type { Kernel } from '../../kernel/kernel.ts'

type Listener = (machine: string, text: string) => void

const listeners = new WeakMap<Kernel, Listener>()

/** `listener` is called in the event in which a shell on a node's terminal begins to run a command line. */
export function onCommandLine(kernel: Kernel, listener: Listener): void {
  listeners.set(kernel, listener)
}

export function reportCommandLine(kernel: Kernel, machine: string, text: string): void {
  listeners.get(kernel)?.(machine, text)
}
