import type { LabelSelector } from '../../../api/generated/types.ts'
import {
  cachedSelectorOf,
  formatSelector,
  matchesSelector,
  selectorFromSet,
  type Labels,
  type Selector,
} from '../../../api/machinery/labels.ts'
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
type QueryRule = { readonly selects: TypeName; readonly selectorsOf: SelectorsOf }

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
const ofPods = (selectorsOf: SelectorsOf): QueryRule => ({ selects: 'Pod', selectorsOf })
const queries: Readonly<Record<TypeName, QueryRule>> = {
  ...Object.fromEntries(workloadTypes.map((type) => [type, ofPods(labelSelectors('spec.selector'))])),
  ReplicationController: ofPods(labelSet('spec.selector')),
  Service: ofPods((each) => (valueAt(each, 'spec.type') === 'ExternalName' ? [] : labelSet('spec.selector')(each))),
  'NetworkPolicy.networking.k8s.io': ofPods(labelSelectors('spec.podSelector', {})),
  'PodDisruptionBudget.policy': ofPods(labelSelectors('spec.selector')),
  Pod: { selects: 'Node', selectorsOf: labelSet('spec.nodeSelector') },
  PersistentVolumeClaim: { selects: 'PersistentVolume', selectorsOf: labelSelectors('spec.selector') },
  [clusterRole]: { selects: clusterRole, selectorsOf: labelSelectors('aggregationRule.clusterRoleSelectors') },
}

export function labelQueryOf(object: ApiObject): LabelQuery | undefined {
  const rule = queries[typeOf(object)]
  const selectors = rule?.selectorsOf(object) ?? []
  return rule && selectors.length > 0 ? { type: rule.selects, selectors } : undefined
}

/** The kinds that select a kind. Workloads are shown as their pods' owners instead, and a node lists its pods. */
export function selectorTypesOf(type: TypeName): TypeName[] {
  return Object.keys(queries).filter(
    (each) => queries[each]!.selects === type && each !== 'Pod' && !workloadTypes.includes(each),
  )
}

export const matchesQuery = (query: LabelQuery | undefined, { metadata }: ApiObject): boolean =>
  query?.selectors.some((selector) => matchesSelector(selector, metadata.labels)) ?? false

export const queryText = ({ selectors }: LabelQuery): string => selectors.map(formatSelector).join(' or ')
