import { historyField } from '@codemirror/commands'
import { StateEffect } from '@codemirror/state'
import { EditorView } from '@codemirror/view'

/** Finds the CodeMirror editor inside an element. */
export const editorIn = (element: HTMLElement | null): EditorView | undefined =>
  (element && EditorView.findFromDOM(element)) ?? undefined

/** Scrolls no more than it takes to show the cursor. */
export function revealCursor(view: EditorView): void {
  view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) })
}

/** Returns a function that gives this editor's cursor, scroll position and undo history to a later one with the same text. */
export function savePosition(view: EditorView): (next: EditorView) => void {
  const { doc, selection } = view.state
  const history = view.state.field(historyField)
  const scroll = view.scrollSnapshot()
  return (next) => {
    if (!next.state.doc.eq(doc)) return
    next.dispatch({ effects: StateEffect.appendConfig.of(historyField.init(() => history)) })
    // A link to a line has placed the cursor already.
    if (next.state.selection.main.head === 0) next.dispatch({ selection, effects: scroll })
  }
}
