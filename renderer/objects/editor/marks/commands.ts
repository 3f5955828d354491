import { closeCompletion } from '@codemirror/autocomplete'
import { isolateHistory } from '@codemirror/commands'
import type { EditorState, StateEffect } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { unmarked } from '../../../../main/text/marked-text.ts'
import type { ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import { pressesKeyOf } from '../../../shared/design/keys.ts'
import {
  choose,
  markUnderCursor,
  marksField,
  place,
  setChecked,
  setRefused,
  shownMarks,
  type Mark,
} from './mistakes.ts'

/** Finds the mistake that is explained beside the text: the one at the cursor or in its line, else the first. */
export function currentMark(state: EditorState): Mark | undefined {
  const marks = shownMarks(state)
  const { number } = state.doc.lineAt(state.selection.main.head)
  return markUnderCursor(state) ?? marks.find(({ line }) => line === number) ?? marks[0]
}

const announce = ({ severity, line, text }: Mark): StateEffect<string> =>
  EditorView.announce.of(`${severity === 'error' ? 'Error' : 'Warning'} in line ${line}. ${unmarked(text)}`)

export function goToMark(view: EditorView, mark: Mark): void {
  view.dispatch({
    selection: { anchor: mark.from },
    effects: [
      EditorView.scrollIntoView(mark.from, { y: 'center', xMargin: 120 }),
      choose.of(mark.text),
      announce(mark),
    ],
    userEvent: 'select',
  })
}

/** Goes to the mistake after or before `mark`, or else the cursor, and wraps around. */
export function stepToMark(view: EditorView, step: 1 | -1, mark = markUnderCursor(view.state)): void {
  const marks = shownMarks(view.state)
  const { head } = view.state.selection.main
  const countBefore = marks.filter(({ from }) => from < head).length
  const index = mark ? marks.indexOf(mark) + step : countBefore + Math.min(step, 0)
  if (marks.length > 0) goToMark(view, marks.at(index % marks.length)!)
}

/** Applies a mark's fix as one undo step, unless the text has changed since the mark was shown. */
export function applyFix(view: EditorView, mark: Mark | undefined): void {
  if (!mark?.fix || !shownMarks(view.state).includes(mark)) return
  const changes = view.state.changes(mark.fix.edits)
  const written = mark.fix.edits.findLast(({ insert }) => insert !== '') ?? mark
  closeCompletion(view)
  view.dispatch({
    changes,
    selection: { anchor: changes.mapPos(written.to, 1) },
    effects: EditorView.announce.of(`Done: ${unmarked(mark.fix.title)}`),
    annotations: isolateHistory.of('full'),
    scrollIntoView: true,
  })
}

/** Shows a check's results. A screen reader hears only the first that is new. */
export function showChecked(view: EditorView, mistakes: readonly ManifestMistake[]): void {
  const { checked, shown } = view.state.field(marksField)
  if (mistakes.length === 0 && checked.length === 0) return
  const known = new Set([...checked, ...shown].map(({ text }) => text))
  const added = mistakes.find(({ text }) => !known.has(text))
  const speech = added && view.hasFocus ? [announce(place(added, view.state))] : []
  view.dispatch({ effects: [setChecked.of(mistakes), ...speech] })
}

/** Shows the refusals, and goes to the first new one. Those of `before` have already followed the text, or gone. */
export function showRefusals(
  view: EditorView,
  refusals: readonly ManifestMistake[],
  before: readonly ManifestMistake[],
): void {
  const kept = view.state.field(marksField).refused.filter(({ source }) => refusals.includes(source))
  const added = refusals.filter((each) => !before.includes(each)).map((each) => place(each, view.state))
  view.dispatch({ effects: setRefused.of([...kept, ...added]) })
  const firstLine = Math.min(...added.map(({ line }) => line))
  const inLine = shownMarks(view.state).filter(({ line }) => line === firstLine)
  const first = inLine.find(({ serverMessage }) => serverMessage !== undefined) ?? inLine[0]
  if (first) goToMark(view, first)
}

/** Runs the command of a key. The key of the fix has another meaning outside the editor, so it never passes. */
export function runMarkKey(view: EditorView, event: KeyboardEvent): boolean {
  if (pressesKeyOf('edit.nextMistake', event)) stepToMark(view, 1)
  else if (pressesKeyOf('edit.previousMistake', event)) stepToMark(view, -1)
  else if (!pressesKeyOf('edit.fixMistake', event)) return false
  else if (!event.repeat) applyFix(view, currentMark(view.state))
  return true
}
