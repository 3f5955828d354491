import type { LabelSelector } from '../../../api/generated/types.ts'
import {
  cachedSelectorOf,
  formatSelector,
  matchesSelector,
  selectorFromSet,
  type Labels,
  type Selector,
} from '../../../api/machinery/labels.ts'
import { labelMisses, missDistance, type LabelMiss } from '../../../api/machinery/selector-misses.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { groupBy } from '../group-by.ts'
import type { ApiObject } from '../object.ts'
import { typeOf, type TypeName } from './object-reader.ts'
import { valueAt } from '../field-path.ts'
import { workloadTypes } from './pod-template.ts'

/** An object's label selector, and the kind that it selects. An object must match one of the selectors. */
export interface LabelQuery {
  readonly type: TypeName
  readonly selectors: readonly Selector[]
}

type SelectorsOf = (object: ApiObject) => Selector[]

const labelSet =
  (path: string): SelectorsOf =>
  (object) => {
    const labels = valueAt(object, path) as Labels | undefined
    return Object.keys(labels ?? {}).length > 0 ? [selectorFromSet(labels)] : []
  }

const labelSelectors =
  (path: string, fallback?: LabelSelector): SelectorsOf =>
  (object) => {
    try {
      return [valueAt(object, path) ?? fallback ?? []].flat().map((each) => cachedSelectorOf(each as LabelSelector))
    } catch {
      // Older servers stored selectors that are now invalid.
      return []
    }
  }

const clusterRole = 'ClusterRole.rbac.authorization.k8s.io'
const queries: Readonly<Record<TypeName, readonly [selects: TypeName, SelectorsOf]>> = {
  ...Object.fromEntries(workloadTypes.map((type) => [type, ['Pod', labelSelectors('spec.selector')] as const])),
  ReplicationController: ['Pod', labelSet('spec.selector')],
  Service: [
    'Pod',
    (service) => (valueAt(service, 'spec.type') === 'ExternalName' ? [] : labelSet('spec.selector')(service)),
  ],
  'NetworkPolicy.networking.k8s.io': ['Pod', labelSelectors('spec.podSelector', {})],
  'PodDisruptionBudget.policy': ['Pod', labelSelectors('spec.selector')],
  Pod: ['Node', labelSet('spec.nodeSelector')],
  PersistentVolumeClaim: ['PersistentVolume', labelSelectors('spec.selector')],
  [clusterRole]: [clusterRole, labelSelectors('aggregationRule.clusterRoleSelectors')],
}

export function labelQueryOf(object: ApiObject): LabelQuery | undefined {
  const [type, selectorsOf] = queries[typeOf(object)] ?? []
  const selectors = selectorsOf?.(object) ?? []
  return type && selectors.length > 0 ? { type, selectors } : undefined
}

/** The kinds that select a kind. Workloads are shown as their pods' owners instead, and a node lists its pods. */
export function selectorTypesOf(type: TypeName): TypeName[] {
  return Object.keys(queries).filter(
    (each) => queries[each]![0] === type && each !== 'Pod' && !workloadTypes.includes(each),
  )
}

export const matchesQuery = (query: LabelQuery | undefined, { metadata }: ApiObject): boolean =>
  query?.selectors.some((selector) => matchesSelector(selector, metadata.labels)) ?? false

export const queryText = ({ selectors }: LabelQuery): string => selectors.map(formatSelector).join(' or ')

export interface NearMiss {
  readonly object: ApiObject
  readonly differences: readonly LabelMiss[]
}

const nearMissesMax = 3
/** Among more candidates, only those with a wanted value or a typo of one are compared. */
const comparedMax = 100

interface LabelIndex {
  /** By a label's value, whatever its key. */
  readonly objects: ReadonlyMap<string, readonly ApiObject[]>
  readonly valuesOfKey: Map<string, readonly string[]>
}

const indexes = new WeakMap<readonly ApiObject[], LabelIndex>()

function indexOf(candidates: readonly ApiObject[]): LabelIndex {
  if (!indexes.has(candidates)) {
    const objects = groupBy(candidates, ({ metadata }) => [...new Set(Object.values(metadata.labels ?? {}))])
    indexes.set(candidates, { objects, valuesOfKey: new Map() })
  }
  return indexes.get(candidates)!
}

function valuesOf(key: string, candidates: readonly ApiObject[]): readonly string[] {
  const { valuesOfKey } = indexOf(candidates)
  if (!valuesOfKey.has(key)) {
    const values = candidates.flatMap(({ metadata: { labels = {} } }) =>
      Object.hasOwn(labels, key) ? labels[key]! : [],
    )
    valuesOfKey.set(key, Object.freeze([...new Set(values)]))
  }
  return valuesOfKey.get(key)!
}

/** The objects that a selector matches. The index narrows them down if it asks for one value of a label. */
export function selectedBy(selector: Selector, candidates: readonly ApiObject[]): ApiObject[] {
  const [fewest = candidates] = selector.requirements
    .filter(({ operator, values }) => /^(==?|in)$/.test(operator) && values.length === 1)
    .map(({ values }) => indexOf(candidates).objects.get(values[0]!) ?? [])
    .sort((a, b) => a.length - b.length)
  return fewest.filter(({ metadata }) => matchesSelector(selector, metadata.labels))
}

/** An object for each wanted value and for the values nearest to it, if possible one that meets the other requirements. */
function likelyMisses({ requirements }: Selector, candidates: readonly ApiObject[]): ApiObject[] {
  return requirements.flatMap((requirement) => {
    const others = { requirements: requirements.filter((each) => each !== requirement) }
    return requirement.values
      .flatMap((value) => [value, ...nearestNames(value, valuesOf(requirement.key, candidates))])
      .flatMap((value) => {
        const objects = indexOf(candidates).objects.get(value) ?? []
        return objects.find(({ metadata }) => matchesSelector(others, metadata.labels)) ?? objects.slice(0, 1)
      })
  })
}

function ranked(selector: Selector, candidates: readonly ApiObject[]): NearMiss[] {
  const misses = new Map<string, NearMiss & { readonly distance: number }>()
  for (const object of candidates) {
    const differences = labelMisses(selector, object.metadata.labels)
    const key = JSON.stringify(differences)
    if (!misses.has(key)) misses.set(key, { object, differences, distance: missDistance(differences) })
  }
  return [...misses.values()].sort((a, b) => a.distance - b.distance)
}

/** The objects that come closest to a selector, one for each way of missing it. Of two typos the smaller comes first. */
export function nearMisses(selector: Selector, candidates: readonly ApiObject[]): NearMiss[] {
  return ranked(selector, [...likelyMisses(selector, candidates), ...candidates]).slice(0, nearMissesMax)
}

/** The first of `nearMisses`, for a pass over all selectors. Among many objects, only the likely ones are compared. */
export function nearestMiss(selector: Selector, candidates: readonly ApiObject[]): NearMiss | undefined {
  if (candidates.length <= comparedMax) return nearMisses(selector, candidates)[0]
  return ranked(selector, likelyMisses(selector, candidates))[0]
}
