import { onScopeDispose } from 'vue'

/** The parts of the window that move with the terminal's edge. */
const moving = 'main, .captions, section.terminal, .filled > .window-panel'
/** Long enough for the second half of a double click. */
const restMs = 350

/**
 * Returns a function that puts off a move of the terminal's edge while the user drags, clicks or aims at something
 * that would move. Only the newest move is kept. One that `followsClick` does not wait for the pointer to stop.
 */
export function usePointerRest(): (move: () => void, followsClick: boolean) => void {
  let isPressed = false
  let releasedAt = -Infinity
  let movedAt = -Infinity
  let waiting: { readonly move: () => void; readonly followsClick: boolean } | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  function attempt(): void {
    clearTimeout(timer)
    if (!waiting || isPressed) return
    const { move, followsClick } = waiting
    const waitMs = Math.max(releasedAt, followsClick ? -Infinity : movedAt) + restMs - performance.now()
    if (waitMs > 0) return void (timer = setTimeout(attempt, waitMs))
    waiting = undefined
    move()
  }

  function follow({ type, target, buttons }: PointerEvent): void {
    const isOver = target instanceof Element && target.closest(moving) !== null
    if (type === 'pointermove') movedAt = isOver ? performance.now() : -Infinity
    if (type === 'pointerdown') isPressed = isOver
    // A native menu can swallow the release, so any event without a button counts as one.
    else if (isPressed && buttons === 0) {
      isPressed = false
      releasedAt = performance.now()
      attempt()
    }
  }

  const listening = new AbortController()
  for (const type of ['pointerdown', 'pointermove', 'pointerup', 'pointercancel'] as const)
    window.addEventListener(type, follow, { capture: true, passive: true, signal: listening.signal })
  onScopeDispose(() => {
    listening.abort()
    clearTimeout(timer)
  })

  return (move, followsClick) => {
    waiting = { move, followsClick }
    attempt()
  }
}
