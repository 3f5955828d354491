import type { IMarker, Terminal } from '@xterm/xterm'
import { onScopeDispose, ref, watch, watchEffect, type Ref } from 'vue'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** Notices and hints leave the screen this many rows. */
const rowsMin = 4
/** Output may take this share of the window's height. The picture needs the rest. */
const outputShareMax = 0.34
/** Output arrives in pieces, and the picture should move only once. */
const settleMs = 150

/**
 * Reports the height that the active screen needs. In a tour, whose text discusses each command's output, that covers
 * the last command, until the page turns or the user resizes the terminal.
 */
export function useNeededHeight(
  terminal: Terminal,
  sessionId: string,
  start: Readonly<Ref<IMarker | undefined>>,
): void {
  const lesson = useLesson()
  const settings = useSettings()
  const terminals = useTerminals()
  const height = ref(0)
  let commandStart: IMarker | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  function measure(): void {
    timer = undefined
    const rowPx = (terminal.element?.querySelector('.xterm-screen')?.clientHeight ?? 0) / terminal.rows
    if (rowPx === 0) return
    const { baseY, cursorY } = terminal.buffer.normal
    const rows = commandStart?.isDisposed === false ? baseY + cursorY - commandStart.line + 1 : 0
    const rowsMax = Math.floor((innerHeight * outputShareMax) / rowPx)
    height.value = Math.ceil(Math.max(rowsMin, Math.min(rows, rowsMax)) * rowPx)
  }
  const schedule = (): void => void (timer ??= setTimeout(measure, settleMs))

  watch(start, (marker) => (commandStart = lesson.state?.kind === 'tour' ? marker : undefined), { flush: 'sync' })
  watch([() => lesson.state?.pageIndex, () => settings.terminalHeight], () => {
    commandStart = undefined
    measure()
  })
  terminal.onWriteParsed(schedule)
  terminal.onResize(schedule)
  watchEffect(() => {
    if (terminals.activeId === sessionId) terminals.neededHeight = height.value
  })
  onScopeDispose(() => {
    clearTimeout(timer)
    if (terminals.activeId === sessionId) terminals.neededHeight = 0
  })
}
