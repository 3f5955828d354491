import { nextTick } from 'vue'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** Moves the focus from the terminal to the lesson or the main view, and from anywhere else to the terminal. */
export function leaveOrEnterTerminal(): void {
  const terminals = useTerminals()
  if (!document.activeElement?.closest('.xterm')) return terminals.focus()
  terminals.isLeft = true
  const lesson = document.querySelector<HTMLElement>('[data-instructions] > [tabindex="0"]:not([role=separator])')
  if (lesson) return lesson.focus()
  terminals.uncover()
  void nextTick(() => document.querySelector('main')?.focus())
}
