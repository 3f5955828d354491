import type { Endpoint, OpenConnection } from '../../kernel/network/connection.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'
import { refusal } from '../../programs/lib/option-scan.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { conntrackOptions } from './options.ts'

/** The first columns of an entry: protocol name and number, timeout in seconds, and state. */
const entryPrefixes = {
  tcp: 'tcp      6 431999 ESTABLISHED',
  udp: 'udp      17 119',
  sctp: 'sctp     132 431999 ESTABLISHED',
} as const

/** The connections that start, end or are translated on the machine, without duplicates. */
function connectionsOf(host: Host): OpenConnection[] {
  const { machine, interfaces } = host.facts
  const { network } = machine.stack
  const stacks = [
    machine.stack,
    ...(interfaces?.() ?? []).flatMap(({ addresses }) => network.stackAt(addresses[0]!, machine.stack) ?? []),
  ]
  const found = new Map<string, OpenConnection>()
  for (const stack of stacks)
    for (const each of stack.connections())
      if (!each.target.address.startsWith('/')) found.set(`${each.protocol} ${pair(each.source, each.dialed)}`, each)
  return [...found.values()]
}

function pair(from: Endpoint, to: Endpoint): string {
  return `src=${from.address} dst=${to.address} sport=${from.port} dport=${to.port}`
}

/**
 * `conntrack -L [-p tcp|udp] [-s|-d ADDRESS] [--dport PORT]` and `-C`: lists both directions of each connection, after
 * NAT. Deleting and watching entries are not simulated.
 */
export function conntrack(host: Host): Program {
  return async (context) => {
    const { flags, values, operands } = await readOptions(context, conntrackOptions)
    if (operands.some((table) => table !== 'conntrack')) throw refusal(context, `table ${operands[0]}`, 2)
    if (!flags.has('L') && !flags.has('C')) {
      await context.stderr.write(
        "conntrack v1.4.7 (conntrack-tools): You need to supply the `-L' or `-C' option\nTry `conntrack -h' or 'conntrack --help' for more information.\n",
      )
      return 2
    }
    const [protocol, source, destination, port, sourcePort] = ['p', 's', 'd', 'dport', 'sport'].map((key) =>
      values.get(key),
    )
    const shown = connectionsOf(host).filter(
      (each) =>
        (protocol ?? each.protocol) === each.protocol &&
        (source ?? each.source.address) === each.source.address &&
        (destination ?? each.dialed.address) === each.dialed.address &&
        Number(sourcePort ?? each.source.port) === each.source.port &&
        Number(port ?? each.dialed.port) === each.dialed.port,
    )
    if (flags.has('C')) {
      await context.stdout.write(`${shown.length}\n`)
      return 0
    }
    for (const each of shown)
      await context.stdout.write(
        `${entryPrefixes[each.protocol]} ${pair(each.source, each.dialed)} ${pair(each.target, each.seenAs)} [ASSURED] mark=0 use=1\n`,
      )
    await context.stderr.write(`conntrack v1.4.7 (conntrack-tools): ${shown.length} flow entries have been shown.\n`)
    return 0
  }
}
