import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'

const modules: readonly (readonly [name: string, bytes: number, users: string])[] = [
  ['xt_conntrack', 16_384, ''],
  ['nf_conntrack_netlink', 57_344, ''],
  ['ip_vs_rr', 16_384, ''],
  ['ip_vs', 212_992, 'ip_vs_rr'],
  ['veth', 40_960, ''],
  ['br_netfilter', 36_864, ''],
  ['bridge', 319_488, 'br_netfilter'],
  ['overlay', 167_936, ''],
  ['nf_nat', 57_344, 'xt_MASQUERADE'],
  ['nf_conntrack', 188_416, 'xt_conntrack,nf_nat,nf_conntrack_netlink,ip_vs'],
  ['virtio_net', 77_824, ''],
]

/** `lsmod`: lists the node's loaded kernel modules. */
export const lsmod: Program = async (context) => {
  await context.stdout.write(
    `Module                  Size  Used by\n${modules.map(([name, bytes, users]) => `${name.padEnd(19)} ${String(bytes).padStart(8)}  ${users === '' ? 0 : users.split(',').length}${users === '' ? '' : ` ${users}`}\n`).join('')}`,
  )
  return 0
}

/** `modprobe`: succeeds for modules that are already loaded. No other modules exist. */
export const modprobe: Program = async (context) => {
  const unknown = context.argv
    .slice(1)
    .filter((word) => !word.startsWith('-'))
    .find((name) => !modules.some(([each]) => each === name.replaceAll('-', '_')))
  if (unknown === undefined) return 0
  await context.stderr.write(`modprobe: FATAL: Module ${unknown} not found in directory /lib/modules/6.1.0-40-amd64\n`)
  return 1
}

export function lscpu(host: Host): Program {
  return async (context) => {
    const { cpus } = host.facts
    const rows: readonly (readonly [string, string | number])[] = [
      ['Architecture', 'x86_64'],
      ['  CPU op-mode(s)', '32-bit, 64-bit'],
      ['  Byte Order', 'Little Endian'],
      ['CPU(s)', cpus],
      ['  On-line CPU(s) list', cpus > 1 ? `0-${cpus - 1}` : 0],
      ['Vendor ID', 'GenuineIntel'],
      ['  Model name', 'Virtual CPU'],
      ['    Thread(s) per core', 1],
      ['    Core(s) per socket', cpus],
      ['    Socket(s)', 1],
      ['NUMA', ''],
      ['  NUMA node(s)', 1],
      ['  NUMA node0 CPU(s)', cpus > 1 ? `0-${cpus - 1}` : 0],
    ]
    await context.stdout.write(
      rows.map(([name, value]) => `${`${name}:`.padEnd(25)}${value}`.trimEnd()).join('\n') + '\n',
    )
    return 0
  }
}

/** A binary that only systemd or the runtime runs. Run by hand, it supports only --version. */
export function versionOf(text: string): Program {
  return async (context) => {
    if (context.argv.slice(1).some((word) => word === '--version' || word === '-v' || word === 'version')) {
      await context.stdout.write(`${text}\n`)
      return 0
    }
    await context.stderr.write(`${context.argv[0]}: started by systemd and the runtime; only --version is simulated\n`)
    return 1
  }
}
