import { CliError } from '../../../cli/common/cli-error.ts'
import type { Call } from '../command.ts'

/** minikube's reasons for failing, with their exit codes. */
const exitCodes = {
  MK_USAGE: 14,
  MK_ADDON_ENABLE: 10,
  MK_ADDON_DISABLE: 10,
  GUEST_IMAGE_LOAD: 80,
  GUEST_NODE_RETRIEVE: 85,
  SVC_NOT_FOUND: 115,
  SVC_UNREACHABLE: 115,
} as const

export function exiting(reason: keyof typeof exitCodes, message: string): CliError {
  return new CliError(`X Exiting due to ${reason}: ${message}`, { exitCode: exitCodes[reason], prefixed: false })
}

export const profileOf = ({ flags, context }: Call): string =>
  flags.text('profile') || context.env.get('MINIKUBE_PROFILE') || 'minikube'

/** The value of a flag that chooses a format. The first choice is the default. */
export function formatOf({ flags }: Call, flag: string, choices: readonly string[]): string {
  const format = flags.text(flag).toLowerCase() || choices[0]!
  if (choices.includes(format)) return format
  const valid = choices.map((choice) => `'${choice}'`).join(', ')
  throw exiting('MK_USAGE', `invalid output format: ${format}. Valid values: ${valid}`)
}

/** A table with borders and centred headings. A cell may have several lines. */
export function boxTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell) => cell.split('\n'))
    const height = Math.max(...cells.map((cell) => cell.length))
    return Array.from({ length: height }, (_, line) => cells.map((cell) => cell[line] ?? ''))
  })
  const widths = header.map((title, at) => lines.reduce((most, line) => Math.max(most, line[at]!.length), title.length))
  const rule = (left: string, middle: string, right: string): string =>
    `${left}${widths.map((width) => '─'.repeat(width + 2)).join(middle)}${right}\n`
  const text = (cells: readonly string[]): string =>
    `│ ${cells.map((cell, at) => cell.padEnd(widths[at]!)).join(' │ ')} │\n`
  const titles = header.map((title, at) => ' '.repeat((widths[at]! - title.length) >> 1) + title)
  return rule('┌', '┬', '┐') + text(titles) + rule('├', '┼', '┤') + lines.map(text).join('') + rule('└', '┴', '┘')
}
