import type { Flag } from '../../api/machinery/flags/flag.ts'
import { createCommand, packageCommand, pullCommand, showCommand } from './commands/charts.ts'
import { completionCommand, envCommand, versionCommand } from './commands/client.ts'
import { dependencyCommand } from './commands/dependency.ts'
import { getCommand, historyCommand, listCommand, statusCommand } from './commands/inspect.ts'
import { installCommand, upgradeCommand } from './commands/install.ts'
import { rollbackCommand, testCommand, uninstallCommand } from './commands/lifecycle.ts'
import { lintCommand } from './commands/lint.ts'
import { repoCommand, searchCommand } from './commands/repo.ts'
import { templateCommand } from './commands/template.ts'
import { globalFlags } from './global-flags.ts'
import type { HelmCommand } from './helm.ts'
import { refusedCommand, unsimulatedFlags } from './unsimulated.ts'

export const nameOf = ({ use }: Pick<HelmCommand, 'use'>): string => use.split(' ')[0]!

export const rootCommand: HelmCommand = {
  use: 'helm',
  short: 'The Kubernetes package manager',
  subcommands: [
    ...[completionCommand, createCommand, dependencyCommand, envCommand, getCommand, historyCommand, installCommand],
    ...[lintCommand, listCommand, packageCommand, pullCommand, repoCommand, rollbackCommand, searchCommand],
    ...[showCommand, statusCommand, templateCommand, testCommand, uninstallCommand, upgradeCommand, versionCommand],
    ...['plugin', 'push', 'registry', 'verify'].map(refusedCommand),
    { ...refusedCommand('docs'), hidden: true },
  ].sort((a, b) => (a.use < b.use ? -1 : 1)),
}

export interface FoundCommand {
  readonly command: HelmCommand
  /** Such as `helm repo add`. */
  readonly path: string
  /** The command's flags, without the global ones. */
  readonly flags: readonly Flag[]
  /** The words that do not name the command. */
  readonly rest: readonly string[]
}

export function findCommand(argv: readonly string[]): FoundCommand {
  const takesValue = (word: string): boolean =>
    globalFlags.some(
      ({ name, aliases = [], short, type }) =>
        type !== 'bool' && (word === `-${short}` || [name, ...aliases].some((each) => word === `--${each}`)),
    )
  let [command, path] = [rootCommand, 'helm']
  const rest = [...argv]
  for (let at = 0; at < rest.length;) {
    const word = rest[at]!
    if (word.startsWith('-')) {
      at += takesValue(word) ? 2 : 1
      continue
    }
    const next = command.subcommands?.find((each) => nameOf(each) === word || each.aliases?.includes(word))
    if (!next) break
    command = next
    path += ` ${nameOf(next)}`
    rest.splice(at, 1)
  }
  return { command, path, rest, flags: [...(command.flags ?? []), ...unsimulatedFlags(path)] }
}
