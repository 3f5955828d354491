/** Says how labels miss a selector. Whether they match is always decided by the components' own functions. */
import type { Node, NodeSelectorRequirement, PodSpec } from '../generated/types.ts'
import { editDistance } from './edit-distance.ts'
import {
  formatSelector,
  matchesSelector,
  selectorFromSet,
  type Labels,
  type Requirement,
  type Selector,
} from './labels.ts'
import { isNear, nearestName } from './nearest-name.ts'
import { matchesNodeSelectorTerm } from './node-selector.ts'

/** An unmet requirement, with the label that is most like it. */
export interface LabelMiss {
  /** `other-key` means that a wanted value is there, under a key that is not a typo for the requirement's. */
  readonly kind: 'typo' | 'other-key' | 'different' | 'missing'
  /** The requirement's key. */
  readonly key: string
  /** The requirement as text, such as `app=web`. */
  readonly wanted: string
  /** `key=value` of the label with that key, or else with a near key or the wanted value. */
  readonly found: string | undefined
  readonly foundKey: string | undefined
  /** Set if one word of the selector is a typo for the label's. */
  readonly typo: { readonly written: string; readonly meant: string } | undefined
}

function missOf(requirement: Requirement, labels: Labels): LabelMiss {
  const { key, operator, values } = requirement
  const wanted = formatSelector({ requirements: [requirement] })
  const keys = Object.keys(labels)
  const nearKey = Object.hasOwn(labels, key) ? undefined : nearestName(key, keys)
  const foundKey = Object.hasOwn(labels, key) ? key : (nearKey ?? keys.find((each) => values.includes(labels[each]!)))
  if (foundKey === undefined) return { kind: 'missing', key, wanted, found: undefined, foundKey, typo: undefined }
  const value = labels[foundKey]!
  const nearValue = foundKey === key && /^(==?|in)$/.test(operator) && values.find((each) => isNear(each, value))
  const isKeyTypo = nearKey && matchesSelector({ requirements: [{ ...requirement, key: nearKey }] }, labels)
  const keyTypo = isKeyTypo ? { written: key, meant: nearKey } : undefined
  const typo = nearValue ? { written: nearValue, meant: value } : keyTypo
  const miss = { key, wanted, found: `${foundKey}=${value}`, foundKey, typo }
  if (typo) return { kind: 'typo', ...miss }
  return { kind: foundKey !== key && values.includes(value) ? 'other-key' : 'different', ...miss }
}

export function labelMisses({ requirements }: Selector, labels: Labels = {}): LabelMiss[] {
  return requirements.flatMap((each) => (matchesSelector({ requirements: [each] }, labels) ? [] : missOf(each, labels)))
}

/** Orders near misses: fewer unmet requirements first, then typos, then the more similar labels. */
export function missDistance(misses: readonly LabelMiss[]): number {
  const unlikeness = ({ wanted, found, typo }: LabelMiss): number => {
    if (typo) return 0
    return found ? editDistance(wanted, found) / Math.max(wanted.length, found.length) : 1
  }
  return misses.reduce((sum, miss) => sum + 1 + unlikeness(miss), 0)
}

/** A clause that follows "needs", such as `app=web, not app=wbe`. */
export const missText = ({ wanted, found }: Pick<LabelMiss, 'wanted' | 'found'>): string =>
  `${wanted}, ${found ? `not ${found}` : 'which is missing'}`

export interface AffinityMiss extends Pick<LabelMiss, 'wanted' | 'found'> {
  readonly requirement: NodeSelectorRequirement
}

/** How a node misses a pod's nodeSelector, and each term of its required affinity. Any one term would do. */
export function nodeMisses(
  spec: PodSpec | undefined,
  node: Node,
): { readonly selector: readonly LabelMiss[]; readonly terms: readonly (readonly AffinityMiss[])[] } {
  const { labels } = node.metadata
  const terms = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
  const affinityMiss = (requirement: NodeSelectorRequirement): AffinityMiss => {
    const { key, operator, values = [] } = requirement
    const wanted = `${key} ${operator}${values.length > 0 ? ` (${values.join(', ')})` : ''}`
    const value = key === 'metadata.name' ? node.metadata.name : labels?.[key]
    return { requirement, wanted, found: value === undefined ? undefined : `${key}=${value}` }
  }
  return {
    selector: labelMisses(selectorFromSet(spec?.nodeSelector), labels),
    terms: terms.map(({ matchExpressions = [], matchFields = [] }) =>
      [
        ...matchExpressions.filter((each) => !matchesNodeSelectorTerm({ matchExpressions: [each] }, node)),
        ...matchFields.filter((each) => !matchesNodeSelectorTerm({ matchFields: [each] }, node)),
      ].map(affinityMiss),
    ),
  }
}
