import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { Command } from '../command.ts'

export const kubercCommand: Command = {
  name: 'kuberc',
  use: 'kuberc SUBCOMMAND [options]',
  short: 'Not simulated',
  verbatim: true,
  run() {
    throw new NotSimulatedError('kubectl kuberc', 'the command fails', { manual: 'differences.md#built-in-kubectl' })
  },
}
