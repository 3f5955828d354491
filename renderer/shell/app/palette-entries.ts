import { Boxes } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import { guideId } from '../../../preload/contract/lessons.ts'
import { phrased, phrasings } from '../../shared/search/phrasings.ts'
import { windowIndex } from '../../../main/explain/search/search.ts'
import { nameTerm, parseWish } from '../../../main/explain/search/wish.ts'
import { resourceName, useDiscovery, type Resource } from '../../shared/api/discovery.ts'
import { useDebuggerEntries } from '../../dashboards/debugger/palette-entries.ts'
import { useBranchEntries } from '../../experiments/branch/palette-entries.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { useExampleEntries } from '../../objects/editor/examples/palette-entries.ts'
import { machineActions } from '../../objects/inspector/object-menu.ts'
import { actionEntry } from '../../objects/inspector/palette/object-entries.ts'
import { useClusterEntries } from '../../objects/inspector/palette/palette-entries.ts'
import { termEntries } from '../glossary/palette-entries.ts'
import { useStoryEntries } from '../story/palette-entries.ts'
import { commandLineEntries } from '../terminal/palette-entries.ts'
import { useHelpEntries } from '../help/palette-entries.ts'
import { useCardEntries } from '../../learning/cards/palette-entries.ts'
import { hintEntry, useLessonEntries } from '../../learning/lessons/palette-entries.ts'
import { useRehearsalEntries } from '../../experiments/rehearsal/palette-entries.ts'
import { useTrafficEntries } from '../../experiments/traffic/palette-entries.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { commandEntries } from './command-entries.ts'
import { imageEntries } from './image-entries.ts'
import { paletteMatches, type Matches } from './palette-matches.ts'
import { skipEntries, speedEntries } from './time-entries.ts'
import { connectionEntries, tabEntries } from './view-entries.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

interface PaletteMatches extends Matches {
  /** The manual's entries are still to come. */
  readonly isLoading: boolean
}

/** What the palette lists for a query, from all of its sources. */
export function usePaletteMatches(query: () => string): ComputedRef<PaletteMatches> {
  const discovery = useDiscovery()
  const cluster = useClusterEntries()
  const traffic = useTrafficEntries()
  const rehearsals = useRehearsalEntries()
  const help = useHelpEntries()
  const branches = useBranchEntries()
  const debugging = useDebuggerEntries()
  const lessons = useLessonEntries()
  const cards = useCardEntries(query)
  const examples = useExampleEntries()
  const following = useStoryEntries()

  const entries = computed((): PaletteEntry[] => [
    ...commandEntries(),
    ...skipEntries(),
    hintEntry(),
    ...tabEntries(),
    ...connectionEntries(),
    ...(isOffered('time.setSpeed') ? speedEntries() : []),
    ...(isOffered('faults.powerOff') ? machineEntries() : []),
    ...imageEntries(),
    ...traffic.value,
    ...branches.value,
    ...rehearsals.value,
    ...lessons.value,
    ...help.pages.value,
    ...discovery.listable.flatMap(kindEntries),
    ...debugging.value,
    ...following.value,
    ...examples.value,
  ])
  const isTyping = computed(() => query().trim() !== '')
  /** Nothing is indexed until the user types. */
  const indexed = computed(() => {
    if (!isTyping.value) return entries.value
    const all = [...entries.value, ...cards.value, ...help.sections.value]
    for (const { document } of all) if (document) windowIndex.add(document)
    cluster.addTo(windowIndex)
    return all
  })
  return computed(() => {
    const all = indexed.value
    const search = windowIndex.search(parseWish(query(), windowIndex.spelling, cluster.exists))
    const reading = (): readonly PaletteEntry[] =>
      paletteMatches(query(), search, [...lessons.value, ...help.sections.value], []).entries
    const guide = lessons.value.find(({ id }) => id === `lesson ${guideId}`)
    const found = [
      ...termEntries(search.wish.text, reading, guide),
      ...cluster.find(search),
      ...commandLineEntries(query()),
    ]
    const matches = paletteMatches(query(), search, [...all, ...cluster.entries.value], found)
    return { ...matches, isLoading: help.isLoading.value }
  })
}

/** A kind's table is found by its name with a word for listing, or by everyday words for the kind. */
function kindEntries(resource: Resource): PaletteEntry[] {
  const { kind, plural, shortNames } = resource
  const entry = {
    id: `kind ${resourceName(resource)}`,
    title: resourceName(resource),
    hint: `${kind} objects${shortNames.length ? ` · ${shortNames.join(', ')}` : ''}`,
    icon: Boxes,
    fact: true,
    run: () => useNavigation().go('objects', resourceName(resource)),
  }
  const listed = { ...entry, document: phrased('list'), subject: [nameTerm(kind), nameTerm(plural)] }
  return phrasings.has(`kind.${kind}`) ? [listed, { ...entry, document: phrased(`kind.${kind}`) }] : [listed]
}

/** A machine has these even while it has no Node. */
function machineEntries(): PaletteEntry[] {
  return useLab().machines.flatMap((machine) =>
    machineActions(machine).map((action) => ({ ...actionEntry(action, machine.name, 'Node'), minor: true })),
  )
}
