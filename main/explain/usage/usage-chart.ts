/** Joins the metrics API's readings with objects' versions, for a lab and for a real cluster alike. */
import type { UsageChart, UsageQuery } from '../../../preload/contract/topics/usage.ts'
import type { Pod } from '../../api/generated/types.ts'
import { matchesSelector, parseSelector } from '../../api/machinery/labels.ts'
import { isPodTerminal } from '../../api/machinery/pod.ts'
import { typeName } from '../objects/relations/object-reader.ts'
import { trailKey, type LifeSource, type SeenVersion } from '../story/storyboard/life/source.ts'
import { sumBounds } from './bounds.ts'
import { findPodMarks, findScalings } from './marks.ts'
import { usageRetention, type UsageLog } from '../objects/usage-log.ts'

export const marksMax = 300

export interface UsageSource extends Pick<LifeSource, 'trails' | 'since'> {
  readonly log: UsageLog
  readonly hasMetricsApi: boolean
}

/** Blanks the versions of a pod in which it fails a test. */
const keepIf = (versions: readonly SeenVersion[], test: (pod: Pod) => boolean): SeenVersion[] =>
  versions.map(({ time, object }) => ({ time, object: object && test(object as Pod) ? object : undefined }))

/** Builds the chart of a pod, a node or a workload, up to `at`. */
export function buildUsageChart(query: UsageQuery, source: UsageSource, at: number): UsageChart {
  const { namespace, name, container } = query
  const { trails, log } = source
  const type = typeName(query)
  const isNode = type === 'Node'
  const from = Math.max(source.since, at - usageRetention.ageMs)
  const own = trails.of(type, namespace, name)
  const selector = query.selector ? parseSelector(query.selector) : undefined
  const isMember = ({ metadata, spec }: Pod): boolean =>
    isNode ? spec?.nodeName === name : type === 'Pod' || (!!selector && matchesSelector(selector, metadata.labels))
  const candidates = type === 'Pod' ? [own ?? []].flat() : trails.list('Pod', isNode ? '' : namespace)
  const pods = candidates
    .map((trail) => ({
      key: trailKey(trail.last.metadata.namespace, trail.last.metadata.name),
      versions: keepIf(trail.versions(), isMember),
    }))
    .filter(({ versions }) => versions.some(({ object }) => object))
  const keysAt = (time: number): string[] =>
    isNode || type === 'Pod'
      ? [trailKey(namespace, name)]
      : pods
          .filter(({ versions }) => (versions.findLast((each) => each.time <= time) ?? versions[0])?.object)
          .map(({ key }) => key)

  const placed = pods.map(({ versions }) => keepIf(versions, (pod) => !!pod.spec?.nodeName && !isPodTerminal(pod)))
  const bounds = sumBounds(placed, container, isNode ? (own?.versions() ?? []) : undefined)
  const marks = [
    ...pods.flatMap(({ versions }) => findPodMarks(versions, container)),
    ...findScalings(own?.versions() ?? []),
  ]

  function judgeState(): UsageChart['state'] {
    if (own?.isGone) return 'gone'
    if (!source.hasMetricsApi) return 'no-api'
    if (!log.isFresh(at)) return 'silent'
    if (!isNode && !placed.some((versions) => versions.at(-1)?.object)) return 'stopped'
    return log.read(keysAt(at), at).length > 0 ? 'measured' : 'unsampled'
  }
  return {
    from,
    at,
    state: judgeState(),
    samples: log.samples(keysAt, from, at, container),
    bounds: bounds.slice(
      Math.max(
        0,
        bounds.findLastIndex(({ time }) => time <= from),
      ),
    ),
    marks: marks
      .filter(({ time }) => time >= from)
      .sort((a, b) => a.time - b.time)
      .slice(-marksMax),
  }
}
