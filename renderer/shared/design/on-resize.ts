import { watch } from 'vue'

/**
 * Calls `measure` when the elements appear, and in the frame after each change of their size. A measurement that
 * changed the layout inside the observer's own callback would be reported as an error.
 */
export function onResize(elements: () => readonly (Element | null | undefined)[], measure: () => void): void {
  watch(
    elements,
    (current, _, onCleanup) => {
      const shown = current.filter((element) => element !== null && element !== undefined)
      if (shown.length === 0) return
      let frame = 0
      const observer = new ResizeObserver(() => {
        cancelAnimationFrame(frame)
        frame = requestAnimationFrame(measure)
      })
      for (const element of shown) observer.observe(element)
      onCleanup(() => {
        observer.disconnect()
        cancelAnimationFrame(frame)
      })
      measure()
    },
    { flush: 'post' },
  )
}
