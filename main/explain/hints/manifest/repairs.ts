/** A copy of a document with some mistakes repaired, which shows the mistakes that those hide. */
import type { ManifestFix, TextEdit, TextRange } from '../../../../preload/contract/manifest-check.ts'
import type { Document } from './document.ts'
import { withLines } from './trial.ts'

/** An edit, and where its inserted text begins in the result. */
type AppliedEdit = TextEdit & { readonly at: number }

function offsetBefore(edits: readonly AppliedEdit[], offset: number, side: 'from' | 'to'): number {
  let [low, high] = [0, edits.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (edits[middle]!.at < offset + (side === 'from' ? 1 : 0)) low = middle + 1
    else high = middle
  }
  const edit = edits[low - 1]
  if (!edit) return offset
  const past = offset - edit.at - edit.insert.length
  return past >= 0 ? edit.to + past : edit[side]
}

export class RepairedDocument {
  readonly original: Document
  current: Document
  /** The latest round is first. */
  readonly #rounds: AppliedEdit[][] = []

  constructor(original: Document) {
    this.original = this.current = original
  }

  /** Applies edits of the current text, except those that overlap an earlier one. */
  repair(edits: readonly TextEdit[]): void {
    const { text, start } = this.current
    const applied: AppliedEdit[] = []
    let [result, done] = ['', start]
    for (const edit of edits.toSorted((a, b) => a.from - b.from || a.to - b.to)) {
      if (edit.from < done) continue
      result += text.slice(done - start, edit.from - start)
      applied.push({ ...edit, at: start + result.length })
      result += edit.insert
      done = edit.to
    }
    this.#rounds.unshift(applied)
    this.current = withLines(this.current, (result + text.slice(done - start)).replace(/\n$/, '').split('\n'))
  }

  /** Finds a range of the current text in the original. */
  rangeBefore({ from, to }: TextRange): TextRange {
    const back = (offset: number, side: 'from' | 'to'): number =>
      this.#rounds.reduce((each, edits) => offsetBefore(edits, each, side), offset)
    return { from: back(from, 'from'), to: from === to ? back(to, 'from') : back(to, 'to') }
  }

  /** Returns undefined for a fix that changes text which a repair has written. */
  fixBefore(fix: ManifestFix | undefined): ManifestFix | undefined {
    const slice = ({ text, start }: Document, { from, to }: TextRange): string => text.slice(from - start, to - start)
    const edits = fix?.edits.map((edit) => ({ ...edit, ...this.rangeBefore(edit) })) ?? []
    const isIntact = fix?.edits.every((edit, at) => slice(this.current, edit) === slice(this.original, edits[at]!))
    return fix && isIntact ? { title: fix.title, edits } : undefined
  }
}
