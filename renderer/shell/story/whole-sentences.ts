import { watch } from 'vue'
import type { Prose } from '../../../main/text/marked-text.ts'
import { onResize } from '../../shared/design/on-resize.ts'

/**
 * Hides a paragraph's last children while it overflows, so that no sentence but the first is ever cut. Before that, it
 * marks the paragraph's parent with `data-crowded`, so that the parent's styles can make room. A paragraph with hidden
 * sentences gets `data-cut`.
 */
export function useWholeSentences(paragraph: () => HTMLElement | null, text: () => Prose): void {
  const fit = (): void => {
    const element = paragraph()
    if (!element) return
    const sentences = [...element.querySelectorAll<HTMLElement>(':scope > span')]
    for (const each of sentences) each.hidden = false
    element.removeAttribute('data-cut')
    const overflows = (): boolean => element.scrollHeight > element.clientHeight + 2
    element.parentElement?.removeAttribute('data-crowded')
    element.parentElement?.toggleAttribute('data-crowded', overflows())
    while (sentences.length > 1 && overflows()) {
      sentences.pop()!.hidden = true
      element.toggleAttribute('data-cut', true)
    }
  }
  onResize(() => [paragraph()], fit)
  watch(text, fit, { flush: 'post' })
}
