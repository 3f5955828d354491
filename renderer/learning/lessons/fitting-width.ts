import { onScopeDispose, ref, watch, type Ref } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { useSettings } from '../../shared/stores/settings.ts'

/** In pixels. At this width, a laptop's terminal still has over 90 columns. */
export const widestPx = 480
const widths = [400, 440, widestPx]
/** Room for two checks and their advice. A step's checks report only after its width has been chosen. */
const checksPx = 150

const wraps = (line: HTMLElement): boolean => line.offsetHeight > 1.5 * parseFloat(getComputedStyle(line).lineHeight)

function narrowestFit(panel: HTMLElement, least: number): number {
  const { width, paddingBottom } = panel.style
  const columns = [...panel.querySelectorAll('.body')]
  // A command reads well over several lines, but YAML does not.
  const codeLines = [...panel.querySelectorAll<HTMLElement>('pre > code .indented')]
  const checks = panel.querySelector<HTMLElement>('.checks')
  panel.style.paddingBottom = `${Math.max(0, checksPx - (checks?.offsetHeight ?? 0))}px`
  // The checks give up their room only if no width is enough.
  checks?.style.setProperty('flex-shrink', '0')
  const fit = [least, ...widths.filter((each) => each > least)].find((each) => {
    panel.style.width = `${each}px`
    return columns.every(({ scrollHeight, clientHeight }) => scrollHeight <= clientHeight) && !codeLines.some(wraps)
  })
  checks?.style.removeProperty('flex-shrink')
  Object.assign(panel.style, { width, paddingBottom })
  return fit ?? widestPx
}

/**
 * Chooses the width at which a step's text, task and checks are in sight together, or 0 if none is needed. It chooses
 * when the step opens, and again only if the window is resized, so that nothing moves while the learner works.
 */
export function useFittingWidth(panel: Readonly<Ref<HTMLElement | null>>, state: () => LessonState): Ref<number> {
  const settings = useSettings()
  const width = ref(0)
  function widthFor(element: HTMLElement): number {
    const { kind, page } = state()
    // The learner may open an explanation later, and its YAML must not wrap.
    if (page.explanations?.length) return widestPx
    // A tour's output needs the terminal's columns, and a page without a task can be read by scrolling.
    if (kind === 'tour' || page.check === 'none') return 0
    // A prediction's experiment arrives only after the learner has chosen, so it cannot be measured.
    return page.prediction ? widestPx : narrowestFit(element, settings.lessonWidth)
  }
  let frame = 0
  // The texts are drawn after the panel.
  function schedule(): void {
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(() => panel.value && (width.value = widthFor(panel.value)))
  }
  // A getter, because a shallow ref among the sources makes Vue call the watcher for every new state.
  watch([() => panel.value, () => state().id, () => state().pageIndex], schedule)
  addEventListener('resize', schedule)
  onScopeDispose(() => {
    cancelAnimationFrame(frame)
    removeEventListener('resize', schedule)
  })
  return width
}
