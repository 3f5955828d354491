import { StateEffect, StateField, Transaction, type EditorState } from '@codemirror/state'
import type { ManifestFix, ManifestMistake, TextRange } from '../../../../preload/contract/manifest-check.ts'
import type { Prose } from '../../../../main/text/marked-text.ts'

/** A mistake whose offsets follow the editor's text. */
export interface Mark extends ManifestMistake {
  readonly line: number
  /** The mistake as it was given, with the offsets of that time. */
  readonly source: ManifestMistake
}

interface Marks {
  readonly checked: readonly Mark[]
  readonly refused: readonly Mark[]
  /** Both lists as one, in the order of the text. */
  readonly shown: readonly Mark[]
}

/** Replaces the results of the lab's check. */
export const setChecked = StateEffect.define<readonly ManifestMistake[]>()
/** Replaces the API server's refusals. */
export const setRefused = StateEffect.define<readonly Mark[]>()

export const marksField = StateField.define<Marks>({
  create: () => ({ checked: [], refused: [], shown: [] }),
  update(marks, transaction) {
    let { checked, refused } = marks
    if (transaction.docChanged && marks.shown.length > 0) {
      checked = checked.flatMap((mark) => follow(mark, transaction) ?? [])
      refused = refused.flatMap((mark) => follow(mark, transaction) ?? [])
    }
    for (const effect of transaction.effects) {
      if (effect.is(setChecked)) checked = effect.value.map((mistake) => place(mistake, transaction.startState))
      if (effect.is(setRefused)) refused = effect.value
    }
    if (checked === marks.checked && refused === marks.refused) return marks
    return { checked, refused, shown: merge(checked, refused) }
  },
})

/** Tells apart the mistakes that stand at one place, by the sentence of the one that the user went to. */
export const choose = StateEffect.define<Prose>()
export const chosenField = StateField.define<Prose | undefined>({
  create: () => undefined,
  update: (chosen, { effects }) => effects.find((effect) => effect.is(choose))?.value ?? chosen,
})

export const shownMarks = (state: EditorState): readonly Mark[] => state.field(marksField, false)?.shown ?? []

export function place(mistake: ManifestMistake, { doc }: EditorState): Mark {
  const from = Math.min(mistake.from, doc.length)
  const line = doc.lineAt(from)
  return { ...mistake, from, to: Math.min(mistake.to, line.to), line: line.number, source: mistake }
}

export function markUnderCursor(state: EditorState): Mark | undefined {
  const { head } = state.selection.main
  const under = shownMarks(state).filter(({ from, to }) => from <= head && head <= to)
  return under.find(({ text }) => text === state.field(chosenField)) ?? under[0]
}

/** Moves a mark with its line. Returns nothing if that line was edited. */
function follow(mark: Mark, transaction: Transaction): Mark | undefined {
  const { startState, newDoc, changes } = transaction
  const before = startState.doc.line(mark.line)
  // A live object's update replaces the whole text, and leaves most lines where they were.
  const after = transaction.annotation(Transaction.remote)
    ? newDoc.line(Math.min(mark.line, newDoc.lines))
    : newDoc.lineAt(changes.mapPos(before.from, 1))
  if (after.text !== before.text) return undefined
  const shift = after.from - before.from
  const fix = mark.fix && followFix(mark.fix, transaction)
  return { ...mark, from: mark.from + shift, to: mark.to + shift, line: after.number, fix }
}

/** Moves a fix's edits. Returns nothing if one of the lines that it changes was edited. */
function followFix(fix: ManifestFix, { startState: { doc }, changes }: Transaction): ManifestFix | undefined {
  const isStale = ({ from, to }: TextRange): boolean =>
    to > doc.length || changes.touchesRange(doc.lineAt(from).from, doc.lineAt(to).to) !== false
  if (fix.edits.some(isStale)) return undefined
  const edits = fix.edits.map((edit) => ({ ...edit, from: changes.mapPos(edit.from), to: changes.mapPos(edit.to) }))
  return { ...fix, edits }
}

/** Shows a refusal and a checked mistake of one line once, with the server's words. */
function merge(checked: readonly Mark[], refused: readonly Mark[]): Mark[] {
  const rest = new Set(checked)
  const merged = refused.map((refusal): Mark => {
    const inLine = [...rest].filter(({ line }) => line === refusal.line)
    const twin = inLine.find(({ from, to }) => from <= refusal.to && refusal.from <= to) ?? inLine[0]
    if (!twin) return refusal
    rest.delete(twin)
    // A warning may be about something that the server accepted.
    if (twin.severity === 'warning') return refusal
    return { ...twin, fix: twin.fix ?? refusal.fix, serverMessage: refusal.serverMessage }
  })
  return [...merged, ...rest].sort((a, b) => a.from - b.from)
}
