import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import { useLesson } from '../../../shared/stores/lessons.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { isPresenting } from '../../../shared/stores/presenting.ts'
import { useSettings } from '../../../shared/stores/settings.ts'
import { useTerminals } from '../../../shared/stores/terminals.ts'
import { claimAfter, noClaim, type Answer, type Extent } from './claim.ts'
import { usePointerRest } from './pointer-rest.ts'
import { rowsIn, terminalHeight, type HeightInput } from './sizes.ts'

/** The terminal's share of the window. All tabs and panes have one, so that switching between them moves nothing. */
export const useTerminalRoom = defineStore('terminal-room', () => {
  const lesson = useLesson()
  const navigation = useNavigation()
  const settings = useSettings()
  const terminals = useTerminals()
  const whenPointerRests = usePointerRest()

  const windowSize = shallowRef({ width: innerWidth, height: innerHeight })
  const measureWindow = (): void => void (windowSize.value = { width: innerWidth, height: innerHeight })
  window.addEventListener('resize', measureWindow)
  onScopeDispose(() => window.removeEventListener('resize', measureWindow))

  /** The height of a row, once a screen has drawn one. */
  const rowPx = ref<number>()
  const input = computed((): HeightInput => ({
    windowHeight: windowSize.value.height,
    rowPx: rowPx.value ?? Math.round(settings.terminalFontSize * 1.32),
    barPx: isPresenting.value ? 0 : 26,
    dragged: settings.terminalHeight,
    isTyping: lesson.isPractising && lesson.presentation.needsTyping,
    isTour: lesson.state?.kind === 'tour',
    isEditing: terminals.isEditing,
  }))
  const height = computed(() => terminalHeight(input.value, claim.value))
  const usualHeight = computed(() => terminalHeight({ ...input.value, isEditing: false }, noClaim))

  /** What the window gives the terminal. It follows `wanted` when the pointer allows. */
  const claim = shallowRef(noClaim)
  let wanted = noClaim
  function want(next: Extent, followsClick = false): void {
    if (next.rows === wanted.rows && next.columns === wanted.columns) return
    wanted = next
    whenPointerRests(() => (claim.value = next), followsClick)
  }
  /** Counts the times that the user has turned to the picture. A line from before that claims no more room. */
  const turns = ref(0)

  return {
    claim,
    turns,
    rowPx,
    height,
    usualHeight,
    screenHeight: computed(() => height.value - input.value.barPx),
    windowWidth: computed(() => windowSize.value.width),
    /** The terminal stands beside the picture wherever both fit, by the user's choice or in a wide window. */
    prefersBeside: ref(false),
    /** Makes room for an answer, or gives it back. The editor keeps its room. Returns whether the terminal has to grow. */
    fit(answer: Omit<Answer, 'isDiscussed'>): boolean {
      if (navigation.showsEditor) return false
      const usualRows = rowsIn(usualHeight.value, input.value)
      const rowsBefore = Math.max(wanted.rows, usualRows)
      want(claimAfter(wanted, { ...answer, isDiscussed: input.value.isTour }, usualRows))
      return wanted.rows > rowsBefore
    },
    /** An editor has the rows while it is open, and covers the output that they were for. */
    yieldToEditor: (): void => want({ ...wanted, rows: 0 }),
    turnToPicture(): void {
      turns.value++
      want(noClaim, true)
    },
  }
})
