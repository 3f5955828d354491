import { stringify } from 'yaml'
import { isObject } from '../../../main/api/machinery/json-value.ts'
import { isBookkeeping, pairItems, type Pair } from '../../../main/api/machinery/object-changes.ts'
import type { ObjectDelta } from '../../../preload/contract/object-delta.ts'

type Path = readonly (string | number)[]

/** A line of a value's YAML. */
export interface ValueLine {
  readonly path: Path
  readonly depth: number
  text: string
  /** Without it, the line could not be read. */
  parent: ValueLine | undefined
  /** `new`, `removed` or `was 3`. Empty if it is as in the version before, or only bookkeeping. */
  readonly change: string
  /** It has no value, only lines below it. */
  readonly isHeading: boolean
}

const identities = ['name', 'type', 'key', 'ip']
const firstKeys = ['apiVersion', 'kind', 'metadata', 'name', 'type']
const placeOf = (key: string): number =>
  firstKeys.includes(key) ? firstKeys.indexOf(key) - firstKeys.length : Number(key === 'status')
const scalarText = (value: unknown): string => stringify(value, { lineWidth: 0 }).trimEnd()
const isInBookkeeping = (path: Path): boolean => path.some((_, at) => isBookkeeping(path.slice(0, at + 1)))
const hasParts = (value: unknown): boolean => typeof value === 'object' && Object.keys(value ?? {}).length > 0

function pairsOf(before: unknown, after: unknown): readonly Pair[] {
  if (Array.isArray(after ?? before)) {
    const [old = [], now = []] = [before, after].map((list): unknown[] => (Array.isArray(list) ? list : []))
    const orderOf = ([, , item]: Pair): number => (item === undefined ? now.length : now.indexOf(item))
    const pairs = pairItems(old, now, identities)
      ?.toSorted((a, b) => orderOf(a) - orderOf(b))
      .map(([, a, b], index): Pair => [index, a, b])
    return pairs ?? (old.length > now.length ? old : now).map((_, index) => [index, old[index], now[index]])
  }
  const [old, now] = [before, after].map((each) => new Map(isObject(each) ? Object.entries(each) : []))
  return [...new Set([...now!.keys(), ...old!.keys()])]
    .sort((a, b) => placeOf(a) - placeOf(b))
    .map((key) => [key, old!.get(key), now!.get(key)])
}

/** The lines of `after`, with those that `before` lost. A creation and a deletion mark no line. */
export function valueLines({ before, after }: ObjectDelta): ValueLine[] {
  const isUpdate = before !== undefined && after !== undefined
  function changeOf(old: unknown, now: unknown, path: Path): string {
    if (!isUpdate || isInBookkeeping(path)) return ''
    if (old === undefined || now === undefined) return old === undefined ? 'new' : 'removed'
    if (old === now || (typeof old === 'object' && typeof now === 'object')) return ''
    return `was ${scalarText(old)}`
  }
  function linesOf([key, old, now]: Pair, above: Path, depth: number, parent?: ValueLine): ValueLine[] {
    const path = [...above, key]
    const shown = now === undefined ? old : now
    const isHeading = hasParts(shown) || (typeof shown === 'object' && hasParts(old))
    const label = typeof key === 'number' ? '-' : `${key}:`
    const text = isHeading ? label : `${label} ${scalarText(shown)}`
    const line = { path, depth, text, parent, change: isHeading ? '' : changeOf(old, now, path), isHeading }
    if (!isHeading) return [line]
    const inner = Array.isArray(shown) || typeof key === 'number' ? depth : depth + 1
    if (typeof key === 'string') return [line, ...pairsOf(old, now).flatMap((pair) => linesOf(pair, path, inner, line))]
    // An item's first field has its dash.
    const [first, ...others] = pairsOf(old, now).flatMap((pair) => linesOf(pair, path, depth + 1, parent))
    first!.text = `- ${first!.text}`
    for (const other of others) if (other.parent === parent) other.parent = first
    return [Object.assign(first!, { depth }), ...others]
  }
  const value = after ?? before
  if (isObject(value)) return pairsOf(before, after).flatMap((pair) => linesOf(pair, [], 0))
  if (typeof value !== 'string') return []
  return [{ path: [], depth: 0, text: value, parent: undefined, change: changeOf(before, after, []), isHeading: false }]
}

const familiar =
  /^(spec|status) (.* )?(replicas|readyReplicas|image|(command|args) \d+|nodeName|phase|clusterIP|port|cpu|memory)$/
/** The API server fills these in for nearly every workload and Service. */
const defaulted =
  /^spec (.* )?(dnsPolicy|enableServiceLinks|imagePullPolicy|\w+TrafficPolicy|ipFamil\w+|clusterIPs|preemptionPolicy|priority|podReplacementPolicy|manualSelector|allocateLoadBalancerNodePorts|progressDeadlineSeconds|revisionHistoryLimit|schedulerName|securityContext|serviceAccount|sessionAffinity|strategy|termination\w+|tolerations|projected)( |$)/
const depthMax = 4
const sectionRanks: Readonly<Record<string, number>> = { apiVersion: 3, metadata: 3, status: 2 }

/** The lowest is shown first: what names the object, what changed, and then the least nested fields. */
function rankOf({ path, change }: ValueLine): number {
  const text = path.join(' ')
  if (text === 'kind' || text === 'metadata name') return 0
  if (change) return path[0] === 'metadata' || path[0] === 'status' ? 2 : 1
  if (familiar.test(text) && !defaulted.test(text)) return 3
  const isDetail = defaulted.test(text) || isInBookkeeping(path) || path.length > depthMax
  return isDetail ? Infinity : 3 + path.length + (sectionRanks[path[0]!] ?? 0)
}

/** At most `max` lines, in their order, each with the lines that it stands under. */
export function mainLines(lines: readonly ValueLine[], max: number): ValueLine[] {
  const kept = new Set<ValueLine>()
  const ranked = lines.filter(({ isHeading }) => !isHeading).map((line) => ({ line, rank: rankOf(line) }))
  for (const { line } of ranked.filter(({ rank }) => rank < Infinity).sort((a, b) => a.rank - b.rank)) {
    const needed: ValueLine[] = []
    for (let at: ValueLine | undefined = line; at && !kept.has(at); at = at.parent) needed.push(at)
    // A change is the point, so the first one may exceed the room.
    const isFirstChange = line.change !== '' && ![...kept].some(({ change }) => change)
    if (kept.size + needed.length <= max || isFirstChange) for (const each of needed) kept.add(each)
  }
  return lines.filter((line) => kept.has(line))
}
