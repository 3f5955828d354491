import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import type { Mistake } from '../../../cli/common/mistake.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, plain, type Advice } from './advice.ts'

/** The subjects whose choices are the same in every cluster. */
const fixedSubjects = /^(?:-|output format|taint effect|field)/

/** Lists each way to replace `from` where it is a whole name, as in `web=nginx` or `--context=web`. Last word first. */
export function replacements(argv: readonly string[], from: string, to: string): string[][] {
  const isEdge = (character: string): boolean => !/[\w-]/.test(character)
  const found: string[][] = []
  for (const [index, word] of argv.entries()) {
    for (let at = word.indexOf(from); index > 0 && from !== '' && at >= 0; at = word.indexOf(from, at + 1)) {
      const followsLetterFlag = at === 2 && /^-\w/.test(word)
      const rest = word.slice(at + from.length)
      if ((isEdge(word.charAt(at - 1)) || followsLetterFlag) && (isEdge(rest.charAt(0)) || rest === '-'))
        found.unshift(argv.with(index, word.slice(0, at) + to + rest))
    }
  }
  return found
}

/** Says what to use instead of a value, if no single choice is likely. */
function choicesText(known: readonly string[], near: readonly string[]): Prose {
  if (known.length === 0) return 'None exists yet'
  return near.length > 1 ? didYouMean(...near) : prose`Choose ${listOf(known, 'or', 7)}`
}

/** Explains a value that is not among those that the command knows. `repairs` are the likely corrections. */
export function unknownChoice(
  argv: readonly string[],
  { subject, value, known }: Extract<Mistake, { reason: 'unknown-choice' }>,
): { readonly repairs: Advice[]; readonly otherwise: Advice } {
  const topic = fixedSubjects.test(subject) ? 'syntax' : 'cluster'
  const problem = subject.startsWith('-')
    ? prose`${code(subject)} does not accept ${code(value)}`
    : prose`There is no ${plain(subject)} ${code(value)}`
  const partial = value.length > 2 ? known.filter((name) => name.includes(value) || value.includes(name)) : []
  const near = nearestNames(value, known)
  const otherwise: Advice = { topic, text: prose`${problem}. ${choicesText(known, near)}` }
  const likely = only(near) ?? only(known) ?? only(partial)
  if (!likely) return { repairs: [], otherwise }
  const isSimilar = near.includes(likely) || partial.includes(likely)
  const text = prose`${problem}. ${isSimilar ? didYouMean(likely) : prose`Use ${code(likely)}, which is the only ${plain(subject)}`}`
  return { repairs: replacements(argv, value, likely).map((words) => ({ topic, text, argv: words })), otherwise }
}
