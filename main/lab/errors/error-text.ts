import { escapeControls } from '../../kernel/terminal-text.ts'
import { explainDiskFull } from './disk-full.ts'

/** An error's message for the terminal, without parseArgs' advice about `--`. */
export function errorText(message: string): string {
  return escapeControls(explainDiskFull(message.replace(/\.? To specify .*$/, '')))
}
