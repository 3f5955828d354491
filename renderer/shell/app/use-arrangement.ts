import { computed, ref, type ComputedRef, type Ref } from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { isPresenting } from '../../shared/stores/presenting.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { besideWidth, terminalPlace, type TerminalPlace } from './arrangement.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

export interface Arrangement {
  readonly hasTerminal: ComputedRef<boolean>
  readonly terminalPlace: ComputedRef<TerminalPlace>
  readonly terminalWidth: ComputedRef<number>
  /** The inspector has the picture's place. */
  readonly isFilled: ComputedRef<boolean>
  /** A lesson or a card stands at the side. */
  readonly isGuided: ComputedRef<boolean>
  /** The terminal may take the room that a lesson's picture leaves. */
  readonly isSnug: ComputedRef<boolean>
}

/** Where the window's parts stand. `room` is an element as wide as the picture and the terminal together. */
export function useArrangement(room: Readonly<Ref<HTMLElement | null>>): Arrangement {
  const cards = useCards()
  const lab = useLab()
  const lesson = useLesson()
  const navigation = useNavigation()
  const settings = useSettings()
  const terminals = useTerminals()
  const toasts = useToasts()
  const roomWidth = ref(Infinity)
  onResize(
    () => [room.value],
    () => (roomWidth.value = room.value?.clientWidth ?? Infinity),
  )

  const hasTerminal = computed(() => settings.terminalOpen && lab.state !== undefined && isOffered('terminal.open'))
  /** The view then shows how to recover, which the terminal must not cover. */
  const isLabDown = computed(() => !lab.connected || lab.state?.phase === 'failed' || lab.state?.phase === 'stopped')
  const terminalWidth = computed(() => settings.terminalWidth || besideWidth(settings.terminalFontSize))
  const place = computed(() =>
    terminalPlace({
      isShown: hasTerminal.value && terminals.isShown,
      isMaximised: terminals.maximised && !isLabDown.value,
      isBeside: settings.terminalBeside && !navigation.filled && !isPresenting.value,
      width: terminalWidth.value,
      room: roomWidth.value,
    }),
  )
  terminals.$onAction(({ name, after }) =>
    after(() => {
      if (name === 'toggleDock' && settings.terminalBeside && place.value === 'below')
        toasts.note(
          'No room beside the picture',
          'The terminal moves there when the panel is closed, or the window is wider.',
        )
    }),
  )
  return {
    hasTerminal,
    terminalPlace: place,
    terminalWidth,
    isFilled: computed(() => navigation.filled !== undefined && place.value !== 'maximised'),
    isGuided: computed(() => Boolean(lesson.state ?? cards.round)),
    isSnug: computed(() => lesson.isPractising && place.value === 'below' && !settings.terminalHeight),
  }
}
