import { WalletCards } from '@lucide/vue'
import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import type { CardSummary } from '../../../preload/contract/cards.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { leavesLab, type PaletteEntry } from '../../shared/design/palette-entry.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { cardDocument } from './search.ts'

/** The command cards, each with its answer. Choosing one practises it. */
export function useCardEntries(query: () => string): ComputedRef<readonly PaletteEntry[]> {
  const cards = useCards()
  const all = shallowRef<readonly CardSummary[]>([])
  // One word describes no task, and during a round the answers are what the learner has to find.
  const isWanted = computed(() => isOffered('cards.list') && !cards.round && /\S\s+\S/.test(query()))
  const load = (): void =>
    void call('cards.list', null).then((list) => (all.value = list), reportFailure('The cards could not be loaded'))
  watch(isWanted, load, { once: true })

  const entryOf = (card: CardSummary): PaletteEntry => ({
    id: `card ${card.id}`,
    title: unmarked(card.goal),
    hint: 'card',
    minor: true,
    reading: 'card',
    document: cardDocument(card),
    warning: leavesLab('a cluster in which to practise this card'),
    icon: WalletCards,
    command: card.answer,
    run: () => void cards.start('timed', card.id),
  })
  return computed(() => (isWanted.value ? all.value.map(entryOf) : []))
}
