import { ifReadable } from '../files/config-file.ts'
import type { FileSystem } from '../files/file-system.ts'

/** Whether Linux may refuse the bind. It is not enforced, because images have no file capabilities here. */
export function needsBindCapability(files: FileSystem, port: number): boolean {
  if (port === 0 || port >= 1_024 || files.can('NET_BIND_SERVICE')) return false
  const start = Number(ifReadable(() => files.readText('/proc/sys/net/ipv4/ip_unprivileged_port_start')))
  return port < start
}
