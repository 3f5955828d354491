import { defineStore } from 'pinia'
import { computed, onScopeDispose, shallowReactive, type ComputedRef } from 'vue'
import type { Hint } from '../../../preload/contract/hints.ts'
import type { Outcome } from '../../../preload/contract/story.ts'
import { useNavigation } from './navigation.ts'
import { usePanel } from './panel.ts'
import { useTerminals } from './terminals.ts'

/** The places that explain trouble. An earlier one says more, or offers more to do, so a later one leaves it the word. */
const places = [
  'view',
  'inspector',
  'story',
  'missing-image',
  'hint',
  'story-hint',
  'check',
  'caption',
  'consequence',
  'picture',
  'lab',
  'toast',
] as const
export type NoticePlace = (typeof places)[number]

/** What a notice explains: what went wrong with a command, or a finding, by the id that it has in Problems. */
export interface Trouble {
  readonly commandId?: string | undefined
  readonly findingId?: string | undefined
  /** For a notice that tells how an action ended, well or badly: its command's id, or `fixAction`. */
  readonly actionId?: string | undefined
}

export const fixAction = (findingId: string): Trouble => ({ actionId: `fix ${findingId}` })

interface Notice {
  readonly place: NoticePlace
  readonly troubles: () => readonly Trouble[]
}

export const troubleOfHint = (hint: Hint | undefined): Trouble[] =>
  hint ? [{ commandId: hint.commandId, findingId: hint.findingId }] : []

/** The reason for a success is not what a hint about the same command says. */
export function troubleOfStory(outcome: Outcome | undefined, commandId: string | undefined): Trouble[] {
  const isTrouble = outcome?.problem !== undefined || outcome?.state === 'failed' || outcome?.state === 'failing'
  return isTrouble && (outcome.sentence || outcome.ended) ? [{ commandId, findingId: outcome.problem?.id }] : []
}

const isSame = (a: Trouble, b: Trouble): boolean =>
  (['commandId', 'findingId', 'actionId'] as const).some((key) => a[key] !== undefined && a[key] === b[key])

const useNotices = defineStore('notices', () => {
  const navigation = useNavigation()
  const panel = usePanel()
  const terminals = useTerminals()
  const notices = shallowReactive(new Set<Notice>())

  /** A part that is covered stays mounted. */
  function isInSight(place: NoticePlace): boolean {
    if (place === 'view' || place === 'picture') return !terminals.maximised && !navigation.filled
    if (place === 'inspector') return !terminals.maximised && panel.shown === 'inspector'
    if (place === 'story' || place === 'story-hint') return panel.shown === 'map'
    if (place === 'missing-image' || place === 'hint' || place === 'consequence') return terminals.isShown
    return true
  }

  return {
    add(notice: Notice): () => void {
      notices.add(notice)
      return () => void notices.delete(notice)
    },
    isRepeat({ place, troubles }: Notice): boolean {
      const own = troubles()
      return [...notices]
        .filter((other) => own.length > 0 && places.indexOf(other.place) < places.indexOf(place))
        .some((other) => isInSight(other.place) && other.troubles().some((a) => own.some((b) => isSame(a, b))))
    },
  }
})

/**
 * Declares what the calling component explains, so that one event gives one notice. The result is true while a better
 * place in sight explains the same, and the component then leaves its explanation out.
 */
export function useNotice(place: NoticePlace, troubles: () => readonly Trouble[]): ComputedRef<boolean> {
  const notices = useNotices()
  const notice = { place, troubles }
  onScopeDispose(notices.add(notice))
  return computed(() => notices.isRepeat(notice))
}
