import { useEventListener } from '@vueuse/core'
import type { ILink, Terminal } from '@xterm/xterm'
import { computed, onScopeDispose, ref, shallowRef, type Ref } from 'vue'
import { isLinkClick } from '../link-click.ts'
import { findAgain, linksOf, rangeOf, type ScreenLink } from './screen-links.ts'
import type { SpanIndex } from './span-index.ts'

/** Makes the spans links for the pointer, and returns the one under it. */
export function usePointedLink(
  terminal: Terminal,
  spans: SpanIndex,
  open: (link: ScreenLink) => void,
): Readonly<Ref<ScreenLink | undefined>> {
  const hovered = shallowRef<ScreenLink>()
  /** False from a key or a click until the pointer moves, because rows then pass under a pointer that is at rest. */
  const isPointing = ref(false)

  // xterm.js keeps a row's links until the pointer visits another row, so each use finds its link again.
  const provided = (link: ScreenLink): ILink => ({
    text: link.text,
    range: rangeOf(terminal, link),
    decorations: { underline: false, pointerCursor: false },
    hover: () => (hovered.value = findAgain(spans, link)),
    leave: () => (hovered.value = undefined),
    activate(event) {
      if (isLinkClick(event) && !terminal.hasSelection() && findAgain(spans, link)) open(link)
    },
  })
  const provider = terminal.registerLinkProvider({
    provideLinks(row, provide) {
      const links = terminal.buffer.active.type === 'normal' ? linksOf(spans.read(row - 1)[0]) : []
      provide(links.length > 0 ? links.map(provided) : undefined)
    },
  })
  onScopeDispose(() => provider.dispose())

  const options = { capture: true, passive: true }
  const isOver = ({ target }: Event): boolean => terminal.element?.contains(target as Node) ?? false
  useEventListener('mousemove', (event) => (isPointing.value = event.buttons === 0 && isOver(event)), options)
  useEventListener('mousedown', () => (isPointing.value = false), options)
  useEventListener('keydown', (event) => isModifier(event) || (isPointing.value = false), options)

  return computed(() => (isPointing.value ? hovered.value : undefined))
}

export const isModifier = ({ key }: KeyboardEvent): boolean => ['Control', 'Meta', 'Shift', 'Alt'].includes(key)
