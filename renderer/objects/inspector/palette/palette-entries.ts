import { computed, effectScope, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'
import type { FoundEntry, PaletteEntry } from '../../../shared/design/palette-entry.ts'
import { fits, type Search, type SearchIndex } from '../../../../main/explain/search/search.ts'
import { useProblems } from '../../diagnosis/use-problems.ts'
import { useSecretMask } from '../../diagnosis/use-secret-mask.ts'
import { objectEntry, objectTopics } from './object-entries.ts'
import { useObjectIndex } from './object-index.ts'
import { problemTopics } from './problem-entries.ts'
import { relationTopics } from './relation-entries.ts'
import { namedTerms } from './subject.ts'

const ownTopics = [...problemTopics, ...objectTopics]
export const topics = [...ownTopics, ...relationTopics]

export interface ClusterSource {
  /** The objects, which are found by name. */
  readonly entries: ComputedRef<readonly PaletteEntry[]>
  readonly addTo: (index: SearchIndex) => void
  readonly exists: (name: string) => boolean
  /** The problems, answers and actions that a wish asks for. */
  readonly find: (search: Search) => FoundEntry[]
}

export function useClusterEntries(): ClusterSource {
  const objects = useObjectIndex()
  const masked = useSecretMask()

  // A real cluster or a large lab is checked only once the user asks what is wrong.
  const hasComplained = shallowRef(false)
  const checking = effectScope(true)
  onScopeDispose(() => checking.stop())
  watch(hasComplained, () => checking.run(useProblems().show), { once: true })

  function find(search: Search): FoundEntry[] {
    const named = namedTerms(search.wish, objects.value)
    const asked = ownTopics.flatMap((topic) => {
      const match = search.match(topic.document, named)
      if (fits(match) && problemTopics.includes(topic)) hasComplained.value = true
      return match ? { tier: match.tier, entries: topic.entries(search, objects.value) } : []
    })
    // If what the wish asks for is not there, something that merely shares its words is no substitute.
    const exact = asked.filter(({ tier }) => tier === 'phrasing')
    const isAbsent = exact.length > 0 && exact.every(({ entries }) => entries.length === 0)
    // Whatever is asked of a named object, the object itself comes near.
    const near = search.wish.names.map((name): FoundEntry => ({
      ...objectEntry(objects.value.named(name)[0]!),
      match: { tier: 'someWords', closeness: 1 },
    }))
    const own = [...asked.flatMap(({ entries }) => entries), ...near].map((entry): FoundEntry => ({
      ...entry,
      detail: entry.detail && masked.value(entry.detail),
      match: isAbsent ? { tier: 'someWords', closeness: entry.match.closeness } : entry.match,
    }))
    return [...own, ...relationTopics.flatMap((topic) => topic.entries(search, objects.value))]
  }

  const spelt = new Set<string>()
  function addTo(index: SearchIndex): void {
    for (const { document } of topics) index.add(document)
    for (const { kind, metadata } of objects.value.all) {
      if (kind !== 'Pod' && !spelt.has(metadata.name)) index.spelling.read(metadata.name)
      spelt.add(metadata.name)
    }
  }

  return {
    entries: computed(() => objects.value.all.map(objectEntry)),
    addTo,
    exists: (name) => objects.value.named(name).length > 0,
    find,
  }
}
