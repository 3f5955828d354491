import { computed, ref, watch, watchEffect, type ComputedRef, type Ref } from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'
import { onlyWhen, provideCommands } from '../../shared/stores/app-commands.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { isPictureSqueezed } from '../../shared/stores/picture-room.ts'
import { isPresenting } from '../../shared/stores/presenting.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { noClaim } from '../terminal/room/claim.ts'
import { isWide, terminalWidth, type WidthInput } from '../terminal/room/sizes.ts'
import { useTerminalRoom } from '../terminal/room/store.ts'
import { useTurnToPicture } from '../terminal/room/turn-to-picture.ts'
import { terminalPlace, type TerminalPlace } from './arrangement.ts'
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

/** The picture measures itself a few frames after it has its room back. */
const remeasuredMs = 500

/** Where the window's parts stand. `room` is an element as wide as the picture and the terminal together. */
export function useArrangement(room: Readonly<Ref<HTMLElement | null>>): Arrangement {
  const cards = useCards()
  const lab = useLab()
  const lesson = useLesson()
  const navigation = useNavigation()
  const settings = useSettings()
  const terminals = useTerminals()
  const terminalRoom = useTerminalRoom()
  const toasts = useToasts()
  useTurnToPicture()
  const roomWidth = ref(Infinity)
  onResize(
    () => [room.value],
    () => (roomWidth.value = room.value?.clientWidth ?? Infinity),
  )

  const hasTerminal = computed(() => settings.terminalOpen && lab.state !== undefined && isOffered('terminal.open'))
  /** The view then shows how to recover, which the terminal must not cover. */
  const isLabDown = computed(() => !lab.connected || lab.state?.phase === 'failed' || lab.state?.phase === 'stopped')
  const isGuided = computed(() => Boolean(lesson.state ?? cards.round))
  const widths = computed((): WidthInput => ({
    windowWidth: terminalRoom.windowWidth - (isGuided.value ? settings.lessonWidth : 0),
    room: roomWidth.value,
    fontSize: settings.terminalFontSize,
    dragged: settings.terminalWidth,
  }))
  const prefersBeside = computed(() => settings.terminalBeside ?? isWide(widths.value))
  watchEffect(() => (terminalRoom.prefersBeside = prefersBeside.value))
  const usualWidth = computed(() => terminalWidth(widths.value, noClaim))
  const width = computed(() => terminalWidth(widths.value, terminalRoom.claim))
  const place = computed(() =>
    terminalPlace({
      isShown: hasTerminal.value && terminals.isShown,
      isMaximised: terminals.maximised && !isLabDown.value,
      isBeside: prefersBeside.value && !isPresenting.value,
      isFilled: navigation.filled !== undefined,
      width: usualWidth.value,
      room: roomWidth.value,
    }),
  )

  watch(
    () =>
      place.value === 'beside'
        ? width.value > usualWidth.value
        : place.value === 'below' && terminalRoom.height > terminalRoom.usualHeight,
    (isGrown, _, onCleanup) => {
      isPictureSqueezed.value ||= isGrown
      const timer = setTimeout(() => (isPictureSqueezed.value = isGrown), remeasuredMs)
      onCleanup(() => clearTimeout(timer))
    },
    { immediate: true },
  )

  function toggleDock(): void {
    settings.terminalBeside = !prefersBeside.value
    terminals.setMaximised(false)
    terminals.focus()
    if (prefersBeside.value && place.value === 'below')
      toasts.note(
        'No room beside the picture',
        'The terminal moves there when the panel is closed, or the window is wider.',
      )
  }
  provideCommands(
    onlyWhen(() => isOffered('terminal.open'), {
      'terminal.dock': { run: toggleDock },
      'terminal.automatic': { when: () => settings.isTerminalArranged, run: settings.resetTerminalLayout },
    }),
  )

  return {
    hasTerminal,
    terminalPlace: place,
    terminalWidth: width,
    isFilled: computed(() => navigation.filled !== undefined && place.value !== 'maximised'),
    isGuided,
    isSnug: computed(() => lesson.isPractising && place.value === 'below' && !settings.terminalHeight),
  }
}
