import { completionStatus } from '@codemirror/autocomplete'
import type { EditorState } from '@codemirror/state'
import type { EditorView, PluginValue, ViewUpdate } from '@codemirror/view'
import type { ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import { showChecked } from './commands.ts'
import { marksField } from './mistakes.ts'

/** How long the text rests before the lab is asked. */
export const pauseMs = 400
/** How long after the last key a mistake shows that the next key may end. */
export const unfinishedLineMs = 1_500
/** The same while the user chooses a completion, or writes an object from the top. */
export const unfinishedObjectMs = 4_000

/** Asks for the text's mistakes after each pause, one request at a time, and shows each once it would not nag. */
export class Checker implements PluginValue {
  readonly #view: EditorView
  readonly #check: (text: string) => Promise<readonly ManifestMistake[]>
  /** Counts the reasons to ask again. An answer is stale if this changed while it was awaited. */
  #version = 0
  #isAsking = false
  #isDue = false
  #askTimer: ReturnType<typeof setTimeout> | undefined
  #showTimer: ReturnType<typeof setTimeout> | undefined
  /** The answer for the present text, while some of it is held back. */
  #held: readonly ManifestMistake[] | undefined
  #typedAt = -Infinity

  constructor(view: EditorView, check: (text: string) => Promise<readonly ManifestMistake[]>) {
    this.#view = view
    this.#check = check
    this.askAgain()
  }

  update({ docChanged, focusChanged, transactions, state, startState }: ViewUpdate): void {
    if (docChanged) {
      const isTyped = transactions.some(
        (each) => (each.isUserEvent('input') && !each.isUserEvent('input.paste')) || each.isUserEvent('delete'),
      )
      this.#typedAt = isTyped ? performance.now() : -Infinity
      this.askAgain(isTyped ? pauseMs : pauseMs / 4)
    } else if (focusChanged && this.#view.hasFocus) {
      // The cluster may have changed meanwhile.
      this.askAgain()
    } else if (focusChanged || cursorLine(state) !== cursorLine(startState)) {
      this.#typedAt = -Infinity
      this.#showAfter(0)
    } else if (completionStatus(state) !== completionStatus(startState)) {
      this.#showAfter(0)
    }
  }

  askAgain(delayMs = 0): void {
    this.#forget()
    this.#askTimer = setTimeout(() => void this.#ask(), delayMs)
  }

  destroy(): void {
    this.#forget()
  }

  #forget(): void {
    this.#version++
    this.#isDue = false
    this.#held = undefined
    clearTimeout(this.#askTimer)
    clearTimeout(this.#showTimer)
  }

  async #ask(): Promise<void> {
    this.#isDue = this.#isAsking
    if (this.#isAsking) return
    this.#isAsking = true
    const version = this.#version
    // A lab that cannot answer leaves the text unmarked. The review still finds every mistake.
    const answer = await this.#check(this.#view.state.doc.toString()).catch(() => [])
    this.#isAsking = false
    if (version === this.#version) this.#show(answer)
    else if (this.#isDue) await this.#ask()
  }

  #show(answer: readonly ManifestMistake[]): void {
    const { state } = this.#view
    const restMs = performance.now() - this.#typedAt
    const waits = answer.map((mistake) => (restMs < unfinishedObjectMs ? patienceMs(state, mistake) - restMs : 0))
    const next = Math.min(...waits.filter((wait) => wait > 0))
    showChecked(
      this.#view,
      answer.filter((_, index) => waits[index]! <= 0),
    )
    this.#held = next === Infinity ? undefined : answer
    this.#showAfter(next)
  }

  #showAfter(delayMs: number): void {
    const held = this.#held
    clearTimeout(this.#showTimer)
    if (held) this.#showTimer = setTimeout(() => this.#show(held), delayMs)
  }
}

const cursorLine = ({ doc, selection }: EditorState): number => doc.lineAt(selection.main.head).number

/** Returns how long after the last key a mistake is shown. */
function patienceMs(state: EditorState, { from, type, text }: ManifestMistake): number {
  if (state.field(marksField).checked.some((mark) => mark.from === from && mark.text === text)) return 0
  const { doc, selection } = state
  const line = doc.lineAt(selection.main.head)
  // A half-typed line can be reported on another line, as a syntax error or as a field that is missing.
  const isElsewhere = from < line.from || from > line.to
  if (isElsewhere && (type === 'unknown-field' || type === 'wrong-type')) return 0
  const endsObject = /^\s*(---|$)/.test(doc.sliceString(line.to, line.to + 200))
  const isUnfinished = completionStatus(state) === 'active' || (endsObject && type === 'invalid')
  return isUnfinished ? unfinishedObjectMs : unfinishedLineMs
}
