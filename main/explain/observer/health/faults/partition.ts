import type { Machine } from '../../../../kernel/machine.ts'
import { joined, prose } from '../../../../text/marked-text.ts'
import { code, degraded, step, type HealthContext, type Fault } from './fault.ts'

const namesMax = 5

const pingStep = (from: Machine, to: Machine): Fault['next'] =>
  step('Test the connection', { node: from.name, words: ['ping', '-c', '1', '-W', '2', to.stack.address] })

/** All cuts around one machine are one fault, whichever side notices them. */
export function partitionFault(
  { cluster }: HealthContext,
  a: Machine,
  b: Machine,
  summary: Fault['summary'],
): Fault | undefined {
  const { network } = cluster
  if (!network.isPartitioned(a.name, b.name)) return undefined
  const cutFrom = (name: string): string[] =>
    network.partitions().flatMap((pair) => (pair.includes(name) ? pair.filter((each) => each !== name) : []))
  const mostCutFirst = (x: string, y: string): number => cutFrom(y).length - cutFrom(x).length
  // The name decides a tie, so that both sides agree.
  const isolated = [a.name, b.name].sort().sort(mostCutFirst)[0]!
  const others = cutFrom(isolated).sort()
  const listed = others.length > namesMax ? `${others.length} other machines` : joined(others.map(code), ', ')
  const cause = prose`A network partition separates ${code(isolated)} from ${listed}.`
  // The terminal is on the first node, and cannot log in to a machine that is cut off from it.
  const terminal = cluster.nodes.keys().next().value!
  const startsAtB = b.name === terminal || network.isPartitioned(terminal, a.name)
  const next = startsAtB ? pingStep(b, a) : pingStep(a, b)
  return {
    ...degraded('partition', cluster.lastFaultAt(), cause, next, summary),
    machine: isolated,
    id: `partition/${isolated}`,
  }
}
