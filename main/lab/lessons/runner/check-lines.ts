import type { CheckLine, CheckResult } from '../../../../preload/contract/lessons.ts'
import { withoutToolError } from './tool-errors.ts'

export const foundLengthMax = 300
const linePattern = /^(not )?ok - (.*?)(?: # found: (.*?))?( # guard)?$\n?/gm
const remarkPattern = /^remark - (.*?) # undo: (.*)$\n?/gm

/** Splits a verify script's output into `[not ]ok - TEXT[ # found: SENTENCE][ # guard]` lines,
 *  `remark - TEXT # undo: COMMAND` lines and the rest. */
export function parseCheckOutput(exitCode: number, output: string): CheckResult {
  const checks = [...output.matchAll(linePattern)].map(([, not, text, sentence = '', guard]): CheckLine => {
    const found = not && shortened(withoutToolError(sentence.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim()))
    return { passed: !not, text: text!, ...(guard && { guard: true }), ...(found && { found }) }
  })
  const passed = exitCode === 0 && checks.every((check) => check.passed)
  const remarks = [...output.matchAll(remarkPattern)].map(([, text = '', undo = '']) => ({ text, undo }))
  const rest = output.replace(linePattern, '').replace(remarkPattern, '').trim()
  return { passed, checks, ...(remarks.length > 0 && { remarks }), output: rest }
}

/** For transcripts. */
export function formatCheckLine({ passed, text, found }: Pick<CheckLine, 'passed' | 'text' | 'found'>): string {
  return `${passed ? 'ok' : 'not ok'} - ${text}${found ? `\n    ${found}` : ''}`
}

function shortened(text: string): string {
  const characters = [...text]
  return characters.length > foundLengthMax ? `${characters.slice(0, foundLengthMax - 1).join('')}…` : text
}
