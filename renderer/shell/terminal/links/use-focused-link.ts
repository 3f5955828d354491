import { useEventListener } from '@vueuse/core'
import type { IMarker, Terminal } from '@xterm/xterm'
import { onScopeDispose, shallowRef, type Ref } from 'vue'
import { cursorRow } from '../cells/buffer-lines.ts'
import { findAgain, linkByLines, linkInLine, type ScreenLink } from './screen-links.ts'
import type { SpanIndex } from './span-index.ts'
import { isModifier } from './use-pointed-link.ts'

export interface FocusedLink {
  readonly link: Readonly<Ref<ScreenLink | undefined>>
  readonly focus: (link: ScreenLink) => void
}

/** A table's pinned header may cover the top row. */
export const coveredRows = 1

/** Lets the keys move from link to link. The terminal keeps the focus, so any other key just reaches its shell. */
export function useFocusedLink(terminal: Terminal, spans: SpanIndex, open: (link: ScreenLink) => void): FocusedLink {
  const link = shallowRef<ScreenLink>()
  /** Follows the link's line while output goes on. */
  let marker: IMarker | undefined
  /** Up and Down keep to this column, also past a line that has no link there. */
  let column = 0

  function focus(next: ScreenLink, keepsColumn = false): void {
    const { firstRow, lastRow } = next.line
    const buffer = terminal.buffer.normal
    const covered = link.value && firstRow < link.value.line.firstRow ? coveredRows : 0
    marker?.dispose()
    marker = terminal.registerMarker(firstRow - cursorRow(buffer))
    link.value = next
    if (!keepsColumn) column = next.at
    if (firstRow < buffer.viewportY + covered) terminal.scrollToLine(Math.max(0, firstRow - covered))
    else if (lastRow >= buffer.viewportY + terminal.rows) terminal.scrollToLine(lastRow - terminal.rows + 1)
  }

  function leave(): void {
    marker?.dispose()
    link.value = marker = undefined
  }

  function press(key: string, from: ScreenLink): boolean {
    const page = Math.max(1, terminal.rows - coveredRows)
    const lines = { ArrowUp: -1, ArrowDown: 1, PageUp: -page, PageDown: page }[key]
    const links = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[key]
    if (lines) focus(linkByLines(spans, from, lines, column), true)
    else if (links) focus(linkInLine(from, links))
    else if (key === 'Escape' || (key === 'Enter' && from.meaning.type === 'object')) {
      leave()
      // An opened output has no prompt to go back to.
      if (!terminal.options.disableStdin) terminal.scrollToBottom()
      if (key === 'Enter') open(from)
    } else return key === 'Enter'
    return true
  }

  const isInTerminal = ({ target }: Event): boolean => target === terminal.textarea
  useEventListener(
    'keydown',
    (event) => {
      if (!link.value || !isInTerminal(event) || isModifier(event)) return
      const isPlain = !(event.ctrlKey || event.metaKey || event.altKey || event.shiftKey)
      if (!isPlain || !press(event.key, link.value)) return leave()
      event.preventDefault()
      event.stopImmediatePropagation()
    },
    { capture: true },
  )
  useEventListener(['focusout', 'paste', 'input'], (event) => isInTerminal(event) && leave(), { capture: true })
  useEventListener('pointerdown', leave, { capture: true })

  function follow(): void {
    if (!link.value || !marker) return
    const isShown = !marker.isDisposed && terminal.buffer.active.type === 'normal'
    link.value = isShown ? findAgain(spans, link.value, marker.line) : undefined
    if (!link.value) leave()
  }
  const subscriptions = [terminal.onWriteParsed(follow), terminal.onRender(follow)]
  onScopeDispose(() => subscriptions.forEach((each) => each.dispose()))

  return { link, focus }
}
