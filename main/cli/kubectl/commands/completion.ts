import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { usageError } from '../../common/cli-error.ts'
import type { Command } from '../command.ts'

/** `kubectl completion` prints a shell script that calls `kubectl __complete` on each Tab. */
export const completionCommand: Command = {
  name: 'completion',
  use: 'completion SHELL [options]',
  short: 'Print a tab completion script for bash, zsh, fish or powershell',
  long: 'Prints a script that adds tab completion for kubectl to a shell. Load it from the shell\'s startup file, for example with\n"source <(kubectl completion bash)".',
  async run(context) {
    const { args, streams } = context
    if (args.length === 0) throw usageError(context.path, 'Shell not specified.')
    if (args.length > 1) throw usageError(context.path, 'Too many arguments. Expected only the shell type.')
    const { completionScripts } = await import('../../common/completion/scripts.ts')
    const [, script] = Object.entries(completionScripts).find(([shell]) => shell === args[0]) ?? []
    if (args[0] === 'powershell')
      throw new NotSimulatedError('kubectl completion powershell', 'the command fails', {
        manual: 'differences.md#built-in-kubectl',
      })
    if (!script) throw usageError(context.path, `Unsupported shell type ${JSON.stringify(args[0])}.`)
    streams.out(script('kubectl'))
  },
}
