import { mentionsIn, type Mention } from './find-terms.ts'
import type { Term } from './terms.ts'

/** Terms in the window, and the place that they are explained beside. */
export interface ShownTerms {
  readonly terms: readonly Term[]
  readonly box: DOMRect
  /** The word under the pointer. */
  readonly range?: Range
}

/** Where the user types or chooses, and text that is not the window's own. */
const unexplained = '.xterm, .cm-editor, input, textarea, select, pre, [role=menu], [role=listbox], [role=tooltip]'
/** What a picture's tab stop speaks for, since its words take no focus. */
const pictureWords = 'figcaption p, figure .heading'
const controls = 'button, a, summary, [role=tab]'
const controlTermsMax = 3
const pictureTermsMax = 6

function mentionsOf(node: Text): Mention[] {
  const parent = node.parentElement
  if (!parent || parent.closest(unexplained)) return []
  const mentions = mentionsIn(node.data)
  // The cluster's own text is explained only where the term is all of it, as in a component's name.
  return parent.closest('.fact, code')
    ? mentions.filter(({ from, to }) => to - from === node.data.trim().length)
    : mentions
}

function* textsIn(element: Element): Generator<Text> {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node; node = walker.nextNode()) yield node as Text
}

export const isInside = ({ left, right, top, bottom }: DOMRect, x: number, y: number, margin = 0): boolean =>
  x >= left - margin && x <= right + margin && y >= top - margin && y <= bottom + margin

/** The term that is written at a point of the window. */
export function termAt(x: number, y: number): ShownTerms | undefined {
  for (const node of document.elementFromPoint(x, y)?.childNodes ?? []) {
    if (!(node instanceof Text)) continue
    for (const { term, from, to } of mentionsOf(node)) {
      const range = new Range()
      range.setStart(node, from)
      range.setEnd(node, to)
      const box = [...range.getClientRects()].find((each) => isInside(each, x, y))
      if (box) return { terms: [term], box, range }
    }
  }
  return undefined
}

const termsWithin = (element: Element): Term[] => [...textsIn(element)].flatMap(mentionsOf).map(({ term }) => term)

/** The terms of a focused control and of the list that it is in, or those of a focused picture. */
export function termsOf(focused: Element): ShownTerms | undefined {
  if (focused.closest(`${unexplained}, [role=dialog], [role=alertdialog]`)) return undefined
  const shown = (found: readonly Term[], max: number, beside: Element | undefined): ShownTerms | undefined =>
    beside && found.length > 0
      ? { terms: [...new Set(found)].slice(0, max), box: beside.getBoundingClientRect() }
      : undefined

  if (focused.matches('[role=tabpanel], .dashboard > .content')) {
    const words = [...focused.querySelectorAll(pictureWords)]
    return shown(words.flatMap(termsWithin), pictureTermsMax, words[0])
  }
  if (!focused.matches(controls)) return undefined
  const labels = [focused, focused.closest('ul')].map((each) => each?.getAttribute('aria-label') ?? '')
  const labelled = labels.flatMap(mentionsIn).map(({ term }) => term)
  return shown([...termsWithin(focused), ...labelled], controlTermsMax, focused)
}
