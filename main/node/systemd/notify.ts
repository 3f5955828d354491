import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { ProcessContext } from '../runtime/processes/program.ts'

export const notifySocket = '/run/systemd/notify'

const listeners = new WeakMap<NetworkStack, (pid: number) => void>()

export function onNotifyReady(machine: NetworkStack, listener: (pid: number) => void): void {
  listeners.set(machine, listener)
}

/** sd_notify("READY=1"). Does nothing outside a unit of Type=notify. */
export function notifyReady({ env, stack, image, pid }: Pick<ProcessContext, 'env' | 'stack' | 'image' | 'pid'>): void {
  if (image === '' && env.get('NOTIFY_SOCKET') === notifySocket) listeners.get(stack)?.(pid)
}
