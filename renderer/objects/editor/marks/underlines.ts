import { RangeSet, type Extension } from '@codemirror/state'
import { Decoration, EditorView, gutterLineClass, GutterMarker, hoverTooltip } from '@codemirror/view'
import { h, render } from 'vue'
import CauseText from '../../../shared/design/CauseText.vue'
import { chosenField, marksField, shownMarks } from './mistakes.ts'

class LineMarker extends GutterMarker {
  override readonly elementClass: string

  constructor(elementClass: string) {
    super()
    this.elementClass = elementClass
  }
}

const lineMarkers = { error: new LineMarker('cm-line-error'), warning: new LineMarker('cm-line-warning') }
const decorations = {
  error: Decoration.mark({ class: 'cm-mistake-error', attributes: { 'aria-invalid': 'true' } }),
  warning: Decoration.mark({ class: 'cm-mistake-warning' }),
}

const underlined = EditorView.decorations.compute([marksField], (state) =>
  Decoration.set(
    shownMarks(state).flatMap(({ from, to, severity }) => (from < to ? decorations[severity].range(from, to) : [])),
    true,
  ),
)

const gutterMarks = gutterLineClass.compute([marksField], (state) =>
  RangeSet.of(
    shownMarks(state).map(({ line, severity }) => lineMarkers[severity].range(state.doc.line(line).from)),
    true,
  ),
)

const hover = hoverTooltip(
  ({ state }, position) => {
    const marks = shownMarks(state).filter(({ from, to }) => from <= position && position <= to)
    if (!marks[0]) return null
    const create = (): { dom: HTMLElement; destroy: () => void } => {
      const dom = Object.assign(document.createElement('div'), { className: 'cm-mistake-hover' })
      const sentences = marks.map(({ text }) => h('p', h(CauseText, { text })))
      render(h('div', sentences), dom)
      return { dom, destroy: () => render(null, dom) }
    }
    return { pos: marks[0].from, end: marks[0].to, above: true, create }
  },
  { hideOnChange: true },
)

/** An error has a wave and a diamond, and a warning has dots and a triangle. The gutter's mark stands in its padding. */
const look = EditorView.theme({
  '.cm-mistake-error, .cm-mistake-warning': { textDecorationSkipInk: 'none', textUnderlineOffset: '3px' },
  // The background also shows a mistake in white space, such as a tab.
  '.cm-mistake-error': {
    textDecoration: 'underline wavy var(--danger) 1px',
    backgroundColor: 'color-mix(in srgb, var(--danger) 9%, transparent)',
  },
  '.cm-mistake-warning': { textDecoration: 'underline dotted var(--warning) 2px' },
  '.cm-line-error, .cm-line-warning': { position: 'relative' },
  '.cm-line-error::before, .cm-line-warning::before': {
    content: '""',
    position: 'absolute',
    top: 'calc(0.75em - 5px)',
    left: '3px',
    width: '10px',
    height: '10px',
    background: 'currentColor',
    forcedColorAdjust: 'none',
  },
  '.cm-line-warning': { color: 'var(--warning)' },
  '.cm-line-warning::before': { clipPath: 'polygon(50% 5%, 100% 95%, 0 95%)' },
  '.cm-line-error': { color: 'var(--danger)' },
  '.cm-line-error::before': { clipPath: 'polygon(50% 0, 100% 50%, 50% 100%, 0 50%)' },
  '.cm-mistake-hover': { maxWidth: 'min(420px, 90cqw)', padding: '4px 8px' },
})

/** Draws the marks in the text and in the gutter, and explains them under the pointer. */
export const underlines: Extension = [marksField, chosenField, underlined, gutterMarks, hover, look]
