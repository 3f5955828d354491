import { onScopeDispose, shallowRef } from 'vue'

/** The element that has the focus, or had it before the user went to a menu. Edit commands act on it. */
export const workFocus = shallowRef<HTMLElement>()

/** A field with several lines has its own use for Ctrl with the arrow keys. */
export const isEditorFocused = (): boolean => Boolean(workFocus.value?.closest('.cm-editor, textarea:not(.xterm *)'))

/** Keeps `workFocus` current until the calling scope is disposed. */
export function useWorkFocus(): void {
  const isInMenu = (target: EventTarget | null): boolean =>
    target instanceof Element && target.closest('[role=menu], [aria-haspopup=menu]') !== null
  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  window.addEventListener(
    'focusin',
    ({ target }) => {
      if (target instanceof HTMLElement && !isInMenu(target)) workFocus.value = target
    },
    options,
  )
  // A click on plain content takes the focus away, and focuses nothing.
  window.addEventListener(
    'click',
    ({ target }) => {
      if (!isInMenu(target) && document.activeElement === document.body) workFocus.value = undefined
    },
    options,
  )
  onScopeDispose(() => {
    listening.abort()
    workFocus.value = undefined
  })
}
