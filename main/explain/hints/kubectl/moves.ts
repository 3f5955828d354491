/** Proposes corrections for a word that is in the wrong place. */
import { takesValue } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, syntax, type Advice } from '../base/advice.ts'
import type { KubectlRun } from './run.ts'

/** Before `--`. Each move costs a trial, and their number grows with the square of the words. */
const wordsMax = 16
/** How many words `--` may move to the right. */
const dashesShiftMax = 3

/** Checks a move between two indexes. `end` is the index of `--`, or the number of words. */
function canMove({ argv, end }: KubectlRun, from: number, to: number): boolean {
  // The program's name stays first.
  if (to < 1) return false
  // No word moves behind `--`, where kubectl accepts anything.
  if (from !== end) return to < end
  // `--` itself needs a word after it.
  return to <= end + dashesShiftMax && to < argv.length - 1
}

function move({ argv, flags }: KubectlRun, from: number, to: number): { line: string; advice: Advice } {
  const word = argv[from] ?? ''
  const moved = argv.toSpliced(from, 1).toSpliced(to, 0, word)
  const use = flags.find(({ index }) => index === from)
  const needsValue = use?.flag && takesValue(use.flag) && (use.length === 2 || use.value === undefined)
  const place = needsValue ? prose`before ${code(moved[to + 1] ?? '')}` : prose`after ${code(moved[to - 1] ?? '')}`
  return { line: lineOf(moved), advice: syntax(prose`${code(word)} is in the wrong place. Put it ${place}`, moved) }
}

/** Equal for equal words, since no word contains a NUL. */
const lineOf = (argv: readonly string[]): string => argv.join('\0')

/** Lists every line that differs by the place of one word, the shortest moves first. */
export function moves(run: KubectlRun): Advice[] {
  const { argv, end } = run
  if (end > wordsMax) return []
  const lastMovable = Math.min(end, argv.length - 1)
  const byLine = new Map<string, Advice>()
  for (let distance = 1; distance <= Math.max(end, dashesShiftMax); distance++)
    for (let from = 1; from <= lastMovable; from++)
      for (const to of [from - distance, from + distance]) {
        if (!canMove(run, from, to)) continue
        const { line, advice } = move(run, from, to)
        if (!byLine.has(line)) byLine.set(line, advice)
      }
  byLine.delete(lineOf(argv))
  return [...byLine.values()]
}
