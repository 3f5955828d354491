import { onScopeDispose, watch, type Ref } from 'vue'

/** Tells whether an element has the focus only until a closing dialog or menu, or a new view, passes it on. */
function isPassing(element: Element): boolean {
  return element.matches('body, [role=dialog] *, [role=menu] *') || !element.checkVisibility()
}

export interface VisitFocus {
  /** Tells whether the user has taken the keyboard elsewhere since the last visit. */
  readonly hasMovedOn: () => boolean
  /** Call it after a visit that the user did not ask for. Its view then leaves the keyboard where it is. */
  readonly keepFocus: () => void
}

/** Remembers where the focus was at each visit to a route, so that a view that loads late can leave the keyboard alone. */
export function useVisitFocus(visits: Ref<number>): VisitFocus {
  let origin: Element | null = null
  let hasActed = false
  watch(
    visits,
    () => {
      origin = document.activeElement
      hasActed = false
    },
    { flush: 'sync' },
  )

  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  window.addEventListener(
    'focusin',
    () => {
      if (!hasActed && origin && isPassing(origin)) origin = document.activeElement
    },
    options,
  )
  function onAction({ target }: Event): void {
    hasActed = true
    // The palette returns the focus to the terminal, so the user can work there without moving the focus.
    if (target instanceof Element && target.closest('.xterm')) origin = null
  }
  window.addEventListener('keydown', onAction, options)
  window.addEventListener('pointerdown', onAction, options)
  onScopeDispose(() => listening.abort())

  return {
    hasMovedOn() {
      const now = document.activeElement ?? document.body
      return now !== origin && !now.matches('body, main')
    },
    keepFocus: () => void (origin = null),
  }
}
