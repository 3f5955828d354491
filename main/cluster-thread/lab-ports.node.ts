/** Connects a lab's `HostPorts` to its trust, to the commands that listen, and to the window. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { listenerPortId, type HostPort } from '../../preload/contract/port-forward.ts'
import type { PublishPort } from '../node-commands/clients/listening.ts'
import type { HostPorts } from './listeners/host-ports.node.ts'
import { untrustedFile } from './storage-layout.ts'
import type { ThreadOptions } from './thread.ts'

export function isUntrusted({ untrustedLesson, isReplay, folder }: ThreadOptions): boolean {
  return untrustedLesson === true || isReplay === true || existsSync(join(folder, untrustedFile))
}

/** For `kubectl port-forward` and `proxy`. A lab's profile or a lesson's script can run them without the user. */
export function listedPublisher(ports: HostPorts, publish: PublishPort): PublishPort {
  return (machine, to) =>
    ports.add(
      { id: listenerPortId(machine, to.port), what: `port ${to.port} of ${machine}`, protocol: 'tcp', wanted: to.port },
      () => publish(machine, to),
    )
}

export function withHostPorts<T extends { readonly calls: object; readonly streams: object }>(
  ports: HostPorts,
  services: T,
): T {
  return {
    ...services,
    calls: { ...services.calls, 'forward.open': ({ id }: { id: string }) => ports.open(id) },
    streams: {
      ...services.streams,
      'forward.ports': (_: null, emit: (list: readonly HostPort[]) => void) => ports.listen(emit),
    },
  }
}
