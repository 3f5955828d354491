import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted, countText, partialPercent } from '../../../main/text/number.ts'
import { shownName } from '../../../preload/contract/network-wording.ts'
import { lookupFailures } from '../../../preload/contract/topics/network-tallies.ts'
import type { LookupLabel, LookupRow, QueryLabel, QueryRow } from '../../../preload/contract/topics/network-tallies.ts'
import type { DnsServer, DnsServiceRecord } from '../../../preload/contract/topics/node-network.ts'
import type { TrafficLine } from '../node/traffic.ts'
import { groupOf, groupsOf, type Group } from '../now/counts.ts'

/** Its key is the name that had the answer, or else the one that was asked for, without the Services' domain. */
export interface NameLine extends TrafficLine<LookupLabel> {
  readonly service: DnsServiceRecord | undefined
}

/** The results that end a lookup. */
export const lookupResults: readonly string[] = ['answered', 'left the lab', ...lookupFailures]
export const isMiss = ({ labels }: LookupRow): boolean => labels.result === 'miss'
export const isFailure = ({ labels }: LookupRow): boolean => lookupFailures.some((each) => each === labels.result)

/** A line for each name that was looked up or that a Service has, by name. */
export function nameLines(
  server: Pick<DnsServer, 'domain' | 'services'> | undefined,
  rows: readonly LookupRow[],
): NameLine[] {
  const suffix = `.svc.${server?.domain ?? 'cluster.local'}`
  const keyOf = (row: LookupRow): string | undefined => {
    const name = (row.labels.found || row.labels.name).toLowerCase().replace(/(?<=.)\.$/, '')
    return isMiss(row) ? undefined : name.endsWith(suffix) ? name.slice(0, -suffix.length) : name
  }
  const services = new Map(server?.services.map((each) => [`${each.name}.${each.namespace}`, each]))
  const asked = new Map(groupsOf(rows, keyOf).map((group) => [group.key, group.rows]))
  return [...new Set([...services.keys(), ...asked.keys()])].sort().map((key) => {
    const own = asked.get(key) ?? []
    const [served, failed] = [groupOf(own.filter((row) => !isFailure(row))), groupOf(own.filter(isFailure))]
    return { key, service: services.get(key), served, failed, count: served.count + failed.count }
  })
}

export const missesOf = (rows: readonly LookupRow[]): Group<LookupLabel> => groupOf(rows.filter(isMiss))

/** The replies of each plugin, in the order of `plugins`. Those that no plugin made have the empty key. */
export function pluginCounts(plugins: readonly string[], rows: readonly QueryRow[]): Group<QueryLabel>[] {
  const byPlugin = new Map(groupsOf(rows, ({ labels }) => labels.plugin).map((group) => [group.key, group]))
  return [...new Set([...plugins, ...byPlugin.keys()])].map((key) => byPlugin.get(key) ?? groupOf([], key))
}

/** Only none and all are 0 and 100. */
export const percentOf = (count: number, total: number): number =>
  count === 0 ? 0 : count === total ? 100 : partialPercent(count / total)

const resultTexts: Readonly<Record<string, string>> = {
  NXDOMAIN: 'no such name (NXDOMAIN)',
  miss: 'a name of its search list had no records',
  'left the lab': 'sent to the internet',
}

export function describeLookup({ labels: { client, name, result, found } }: LookupRow): string {
  return `${shownName(client)} asked for ${name}: ${result === 'answered' ? `found ${found}` : (resultTexts[result] ?? result)}`
}

export const describeQuery = ({ labels: { type, name, status, server } }: QueryRow): string =>
  `${type} ${name}: ${status}, from ${server.replace(/.*\//, '')}`

export const totalsOf = (lines: readonly NameLine[]): { readonly lookups: number; readonly failed: number } => ({
  lookups: lines.reduce((sum, { count }) => sum + count, 0),
  failed: lines.reduce((sum, { failed }) => sum + failed.count, 0),
})

/** Undefined without lookups. */
export function trafficText(lines: readonly NameLine[], period: string): Prose | undefined {
  const { lookups, failed } = totalsOf(lines)
  if (lookups === 0) return undefined
  const lead = `DNS had ${counted(lookups, 'lookup')} ${period}`
  if (failed === 0) return `${lead}, and none failed.`
  const failing = lines.filter((line) => line.failed.count > 0)
  const names = failing.length > 1 ? counted(failing.length, 'name') : code(failing[0]!.key)
  return prose`${lead}, and ${countText(failed)} failed, for ${names}.`
}
