import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted, countText } from '../../../main/text/number.ts'
import { obstacleTexts, shownName } from '../../../preload/contract/network-wording.ts'
import { foldedValue } from '../../../preload/contract/tally.ts'
import type { ConnectionLabel, ConnectionRow } from '../../../preload/contract/topics/network-tallies.ts'
import type { Obstacle, ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import { isSystemService } from '../../shared/api/system-names.ts'
import { rowsOf, type TrafficLine } from '../node/traffic.ts'
import { groupOf, groupsOf, type Group } from '../now/counts.ts'
import { keyOfRule } from './proxy-story.ts'

export interface RuleLine extends TrafficLine<ConnectionLabel> {
  /** `namespace/service:port`. */
  readonly name: string
  /** Absent if it had connections, but is not among the node's rules. */
  readonly rule: ServiceRule | undefined
  readonly isSystem: boolean
}

const nameOfKey = (key: string): string => key.split(' ')[0]!
const hasPassed = ({ labels }: ConnectionRow): boolean => labels.verdict === 'passed'

/** A line for each rule that stands or had connections, by name. */
export function ruleLines(rules: readonly ServiceRule[], rows: readonly ConnectionRow[]): RuleLine[] {
  const standing = new Map(rules.map((rule) => [keyOfRule(rule), rule]))
  const used = new Map(groupsOf(rows, ({ labels }) => labels.rule).map((group) => [group.key, group.rows]))
  return [...new Set([...standing.keys(), ...used.keys()])].sort().map((key) => {
    const [own, name] = [used.get(key) ?? [], nameOfKey(key)]
    const [served, failed] = [groupOf(own.filter(hasPassed)), groupOf(own.filter((row) => !hasPassed(row)))]
    const count = served.count + failed.count
    const isSystem = isSystemService(name)
    return { key, name, rule: standing.get(key), isSystem, served, failed, count }
  })
}

/** The connections that a rule sent to each address and port. */
export const endpointCounts = ({ served }: RuleLine): Group<ConnectionLabel>[] =>
  groupsOf(served.rows, ({ labels }) => labels.endpoint)

export const nodeCounts = (lines: readonly RuleLine[]): Group<ConnectionLabel>[] =>
  groupsOf(lines.flatMap(rowsOf), ({ place }) => place)

/** `refused` (REJECT) or `dropped`, or else `stopped` for both. */
export function failureWord(rows: readonly ConnectionRow[]): string {
  const [first, ...others] = new Set(rows.map(({ labels }) => labels.verdict))
  return first === undefined || others.length > 0 || first === foldedValue ? 'stopped' : first
}

export function describeConnection({ place, labels }: ConnectionRow): string {
  const { client, rule, verdict, cause, endpoint, pod } = labels
  const reason = cause in obstacleTexts ? ` (${obstacleTexts[cause as Obstacle['type']][0]})` : ''
  const outcome = verdict === 'passed' ? `sent to ${pod ? shownName(pod) : endpoint}` : `${verdict}${reason}`
  return `${shownName(client)} → ${nameOfKey(rule).replace(/^default\//, '')} on ${place}: ${outcome}`
}

/** The system's Services refuse connections at every start, which is news only while it lasts. */
export const isFailing = ({ failed, isSystem, rule }: RuleLine): boolean =>
  failed.count > 0 && (!isSystem || rule?.endpointCount === 0)

export interface ProxyTotals {
  /** For the user's Services. */
  readonly passed: number
  /** By the rules that are failing. */
  readonly stopped: number
}

export const totalsOf = (lines: readonly RuleLine[]): ProxyTotals => ({
  passed: lines.reduce((sum, { isSystem, served }) => sum + (isSystem ? 0 : served.count), 0),
  stopped: lines.filter(isFailing).reduce((sum, { failed }) => sum + failed.count, 0),
})

/** Undefined if only the system's Services had connections, and none of them is failing. */
export function trafficText(lines: readonly RuleLine[], isAll: boolean, period: string): Prose | undefined {
  const { passed, stopped } = totalsOf(lines)
  if (passed + stopped === 0) return undefined
  const who = isAll ? 'All nodes’ rules' : 'This node’s rules'
  const lead = `${who} passed ${counted(passed, 'connection')} to your Services ${period}`
  if (stopped === 0) return `${lead}, and refused none.`
  const failing = lines.filter(isFailing)
  const services = [...new Set(failing.map(({ name }) => shownName(name)))]
  const target = services.length > 1 ? counted(services.length, 'Service') : prose`Service ${code(services[0])}`
  const verb = failureWord(failing.flatMap(({ failed }) => failed.rows))
  return prose`${lead}, and ${verb} ${countText(stopped)} for ${target}.`
}
