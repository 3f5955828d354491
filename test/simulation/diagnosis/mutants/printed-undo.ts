/** Takes the undos from the output of `orrery problems`, as a user with a mouse would. */
import { problemList } from '../../../../main/explain/problems/problem-list.ts'
import type { Report } from '../../../../main/explain/problems/report.ts'
import { problemsText } from '../../../../main/lab/problems/text.ts'
import { mask } from '../../../../preload/contract/secret-values.ts'
import { leakIn } from '../../../support/planted-secrets.ts'
import type { Application } from './application.ts'

export const revealingFlags = ['--show-secrets', '--verbose'] as const
type Flag = (typeof revealingFlags)[number]

export interface PrintedUndo {
  /** One text to paste for each entry. */
  readonly commands: readonly string[]
  /** The flag that the default output names in place of a command. */
  readonly flag: Flag | undefined
  /** What is wrong with the output itself. */
  readonly flaw: string | undefined
}

/** The lines under each undo's purpose. */
function undosIn(report: Report, flag?: Flag): string[] {
  const options = { showSecrets: flag === '--show-secrets', isVerbose: flag === '--verbose' }
  const list = problemList(report, options)
  return list.problems
    .filter(({ fix }) => fix.type === 'undo')
    .map((problem) => problemsText({ ...list, problems: [problem] }, options))
    .map((text) => /^ {2}Fix .*\n((?: {12}.*\n)*)/m.exec(text)?.[1]?.trim() ?? '')
}

/** Undefined if no undo is offered. */
export function printedUndo(report: Report, { passwords }: Application): PrintedUndo | undefined {
  const shown = undosIn(report)
  if (shown.length === 0) return undefined
  const isCommand = (text: string): boolean => text.startsWith('$ ')
  const flags = shown.map((text) => (isCommand(text) ? undefined : revealingFlags.find((flag) => text.includes(flag))))
  const printed = shown.map((text, index) => (flags[index] ? undosIn(report, flags[index])[index]! : text))
  const open = printed.filter((_, index) => flags[index] !== '--show-secrets')
  const flaws = {
    'no command is printed': !printed.every(isCommand),
    'a command holds a mask': printed.some((text) => text.includes(mask)),
    'some steps are printed without the others': shown.some((text, index) => flags[index] && text.includes('\n')),
    'a password is printed unasked': passwords.some((password) => leakIn(open, password)),
  }
  return {
    commands: [...new Set(printed.filter(isCommand).map((text) => text.slice(2)))],
    flag: flags.find(Boolean),
    flaw: Object.entries(flaws).find(([, isThere]) => isThere)?.[0],
  }
}
