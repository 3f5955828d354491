import type { CheckFinding, CheckLine, CheckResult } from '../../../../preload/contract/lessons.ts'
import type { CommandResult } from '../../../cluster/console/run-command.ts'
import { code, joined, markedParts, unmarked, type Prose } from '../../../text/marked-text.ts'
import { reportOf } from './check-report.ts'

export const foundLengthMax = 300
/** The window shows a sentence whole. This only bounds a script that prints a file as its sentence. */
const markedLengthMax = 2_000
const linePattern = /^(not )?ok - (.*?)(?: # found: (.*?))?(?: # about: (\S+))?( # guard)?$\n?/gm
const remarkPattern = /^remark - (.*?) # undo: (.*)$\n?/gm
const answeredPattern = /^prediction - answered$\n?/gm

const oneLine = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim()
const plain = (printed: string): string => shortened(unmarked(printed))

/** Splits a verify script's output into `[not ]ok - TEXT[ # found: SENTENCE][ # about: OBJECT][ # guard]` lines,
 *  `remark - TEXT # undo: COMMAND` lines, `prediction - answered` and the rest. The finding for the object follows the
 *  sentence, which may end with the fields of check-report.ts. */
export function parseCheckOutput(
  exitCode: number,
  output: string,
  findings: CommandResult['findings'] = {},
): CheckResult {
  const checks = [...output.matchAll(linePattern)].map(([, not, text, sentence = '', about = '', guard]): CheckLine => {
    const finding = Object.hasOwn(findings, about) ? findings[about] : undefined
    const { full, shown, mismatch, ...flags } = reportOf(not ? oneLine(sentence) : '')
    const found = plain(full)
    const marked = withQuotesAsCode(shortened(shown, markedLengthMax))
    const line: CheckLine = {
      passed: !not,
      text: text!,
      ...(guard && { guard: true }),
      ...(found && { found }),
      ...(marked !== found && { marked }),
      ...(mismatch && { mismatch: { feedback: plain(mismatch.found), expected: plain(mismatch.expected) } }),
      ...flags,
    }
    return finding && not ? withFinding(line, finding) : line
  })
  const passed = exitCode === 0 && checks.every((check) => check.passed)
  const remarks = [...output.matchAll(remarkPattern)].map(([, text = '', undo = '']) => ({ text, undo }))
  const rest = output.replace(linePattern, '').replace(remarkPattern, '').replace(answeredPattern, '').trim()
  const isAnswered = output.search(answeredPattern) >= 0
  return { passed, checks, ...(remarks.length > 0 && { remarks }), ...(isAnswered && { isAnswered }), output: rest }
}

/** Adds the diagnosis' reason to a failed line. */
export function withFinding(line: CheckLine, finding: CheckFinding): CheckLine {
  const found = shortened(oneLine(`${line.found ?? ''} ${unmarked(finding.sentence)}`))
  return { ...line, found, finding, ...(line.found && { observed: line.found }) }
}

/** Reads a script's sentence, in which backticks and quotes both mark code. A value that has quotes of its own stays as it is. */
function withQuotesAsCode(printed: string): Prose {
  const quoted = /(?<=^|[ (])"([^"]+)"(?=$|[ .,;:)])/
  const parts = markedParts(printed).flatMap(({ source, isCode }) =>
    isCode ? source : source.split(quoted).map((part, index) => (index % 2 === 1 ? code(part) : part)),
  )
  return joined(parts, '')
}

/** For transcripts. */
export function formatCheckLine({ passed, text, found }: Pick<CheckLine, 'passed' | 'text' | 'found'>): string {
  return `${passed ? 'ok' : 'not ok'} - ${text}${found ? `\n    ${found}` : ''}`
}

function shortened(text: string, lengthMax: number = foundLengthMax): string {
  const characters = [...text]
  return characters.length > lengthMax ? `${characters.slice(0, lengthMax - 1).join('')}…` : text
}
