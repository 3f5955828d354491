import type { CommandNode } from '../../api/machinery/flags/reading.ts'
import type { Command } from './command.ts'
import { commands, etcdctlSummary, globalFlags, groupSummaries, refusedCommands } from './run.ts'

function nodeOf(name: string, declared: Command | Readonly<Record<string, Command>>): CommandNode {
  if ('run' in declared) {
    const { use, summary, flags } = declared as Command
    return { name, summary, use: use.slice(use.indexOf(name)), flags, subcommands: [], takesArguments: true }
  }
  return {
    name,
    summary: groupSummaries[name],
    flags: [],
    subcommands: Object.entries(declared).map((entry) => nodeOf(...entry)),
    matchesPrefixes: true,
    takesArguments: false,
  }
}

export const etcdctlTree: CommandNode = {
  name: 'etcdctl',
  summary: etcdctlSummary,
  flags: globalFlags,
  subcommands: [
    ...Object.entries(commands).map((entry) => nodeOf(...entry)),
    ...[...refusedCommands, 'version', 'help'].map((name) => ({
      name,
      hidden: true,
      flags: [],
      subcommands: [],
      takesArguments: true,
    })),
  ],
  matchesPrefixes: true,
  takesArguments: false,
}
