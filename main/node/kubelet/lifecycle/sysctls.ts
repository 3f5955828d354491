import type { Pod } from '../../../api/generated/types.ts'
import type { Rejection } from './admission.ts'
import { defaultRelease, existsIn, type Release } from '../../../api/machinery/releases.ts'
import { normalizeSysctl } from '../../../api/kinds/core/pod/sysctl-validation.ts'

/** The safe sysctls, which cannot affect other pods (pkg/kubelet/sysctl). */
const safe = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.ping_group_range',
  'net.ipv4.ip_unprivileged_port_start',
  'net.ipv4.ip_local_reserved_ports',
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
  'net.ipv4.tcp_rmem',
  'net.ipv4.tcp_wmem',
]
const newerSafe = {
  since: '1.37',
  names: ['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat'],
} as const

/**
 * Returns a rejection if the pod sets a forbidden sysctl. `unsafe` is allowedUnsafeSysctls, which may contain patterns
 * (`net.core.*`).
 */
export function admitSysctls(
  { spec }: Pod,
  unsafe: readonly string[],
  release: Release = defaultRelease,
): Rejection | undefined {
  for (const sysctl of spec?.securityContext?.sysctls ?? []) {
    const name = normalizeSysctl(sysctl.name)
    const allowed = [...safe, ...(existsIn(newerSafe, release) ? newerSafe.names : []), ...unsafe]
      .map(normalizeSysctl)
      .find((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each))
    const refuse = (why: string): Rejection => ({
      reason: 'SysctlForbidden',
      message: `forbidden sysctl: ${JSON.stringify(name)} ${why}`,
    })
    if (allowed === undefined) return refuse('not allowlisted')
    if (name.startsWith('net.') ? spec?.hostNetwork : spec?.hostIPC)
      return refuse(`not allowed with host ${name.startsWith('net.') ? 'Net' : 'IPC'} enabled`)
  }
  return undefined
}
