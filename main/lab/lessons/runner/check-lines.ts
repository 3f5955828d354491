import type { CheckLine, CheckResult } from '../../../../preload/contract/lessons.ts'
import { withoutToolError } from './tool-errors.ts'

export const foundLengthMax = 300
const linePattern = /^(not )?ok - (.*?)(?: # found: (.*?))?( # guard)?$\n?/gm

/** Splits a verify script's output into `[not ]ok - TEXT[ # found: SENTENCE][ # guard]` lines and the rest. */
export function parseCheckOutput(exitCode: number, output: string): CheckResult {
  const checks = [...output.matchAll(linePattern)].map(([, not, text, sentence = '', guard]): CheckLine => {
    const found = not && shortened(withoutToolError(sentence.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim()))
    return { passed: !not, text: text!, ...(guard && { guard: true }), ...(found && { found }) }
  })
  const passed = exitCode === 0 && checks.every((check) => check.passed)
  return { passed, checks, output: output.replace(linePattern, '').trim() }
}

/** For transcripts. */
export function formatCheckLine({ passed, text, found }: Pick<CheckLine, 'passed' | 'text' | 'found'>): string {
  return `${passed ? 'ok' : 'not ok'} - ${text}${found ? `\n    ${found}` : ''}`
}

function shortened(text: string): string {
  const characters = [...text]
  return characters.length > foundLengthMax ? `${characters.slice(0, foundLengthMax - 1).join('')}…` : text
}
