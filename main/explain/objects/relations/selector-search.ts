/** Finds the objects that a selector matches, and those that it nearly matches. */
import { matchesSelector, type Selector } from '../../../api/machinery/labels.ts'
import { labelMisses, missDistance, type LabelMiss } from '../../../api/machinery/selector-misses.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { groupBy } from '../group-by.ts'
import { perObject } from '../memo.ts'
import type { ApiObject } from '../object.ts'

export interface NearMiss {
  readonly object: ApiObject
  readonly differences: readonly LabelMiss[]
}

const nearMissesMax = 3
/** Among more candidates, only those with a wanted value or a typo of one are compared. */
const comparedMax = 100

const indexOf = perObject((candidates: readonly ApiObject[]) => ({
  /** By a label's value, whatever its key. */
  objects: groupBy(candidates, ({ metadata }) => [...new Set(Object.values(metadata.labels ?? {}))]),
  valuesOfKey: new Map<string, readonly string[]>(),
}))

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
