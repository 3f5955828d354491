import type { FinishedCommand } from '../../../cluster/console/console-services.ts'
import { commandsIn } from './commands.ts'
import { CardProgressFile } from './progress-file.ts'

/** Their exit code 1 is an answer. */
const questions = ['kubectl auth can-i', 'kubectl diff']

/** Stores only the names of commands, never their arguments. Throws if the file cannot be read or written. */
export function recordUse(home: string, { text, exitCode }: FinishedCommand): void {
  // Ctrl-C is how `port-forward` and `logs -f` end.
  const hasWorked = (command: string): boolean =>
    exitCode === 0 || exitCode === 130 || (exitCode === 1 && questions.includes(command))
  new CardProgressFile(home).recordCommands(commandsIn(text).filter(hasWorked), Date.now())
}
