import type { NetworkStack } from '../../kernel/network/stack.ts'

interface Sender {
  readonly env: ReadonlyMap<string, string>
  readonly stack: NetworkStack
  readonly image: string
  readonly pid: number
}

export const notifySocket = '/run/systemd/notify'

const listeners = new WeakMap<NetworkStack, (pid: number) => void>()

export function onNotifyReady(machine: NetworkStack, listener: (pid: number) => void): void {
  listeners.set(machine, listener)
}

/** sd_notify("READY=1"). Does nothing outside a unit of Type=notify. */
export function notifyReady({ env, stack, image, pid }: Sender): void {
  if (image === '' && env.get('NOTIFY_SOCKET') === notifySocket) listeners.get(stack)?.(pid)
}
