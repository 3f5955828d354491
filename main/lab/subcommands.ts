/** Orrery's own subcommands. The desktop app hands them to the `orrery` command. */
const ownCommands = [
  'serve',
  'connect',
  'problems',
  'story',
  'mcp',
  'rehearse',
  'replay',
  'lab',
  'addon',
  'lesson',
  'help',
  'version',
] as const

/** The terminal's commands, whose arguments belong to the tools that they stand for. */
const terminalCommands = ['kubectl', 'etcdctl', 'systemctl', 'journalctl', 'crictl', 'ssh'] as const

export type Subcommand = (typeof ownCommands)[number] | (typeof terminalCommands)[number]

export const isTerminalCommand = (word = ''): boolean => terminalCommands.some((name) => name === word)

export const isSubcommand = (word = ''): boolean => isTerminalCommand(word) || ownCommands.some((name) => name === word)
