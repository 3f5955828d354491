import { completedName } from '../../api/machinery/flags/reading.ts'

const containerTool = /^(build|image build|buildx build|push|tag|save|load|login)( |$)/

/** Subcommands that change something. Checks run the others every few seconds, which would flood the history. */
const changing: ReadonlyMap<string, RegExp> = new Map([
  ['apt', /^(install|upgrade|remove|purge)( |$)/],
  ['docker', containerTool],
  ['etcdctl', /^(snapshot (save|restore)|member (add|remove|promote|update)|defrag|compaction|alarm disarm)( |$)/],
  ['etcdutl', /^(snapshot restore|defrag)( |$)/],
  ['helm', /^(install|upgrade|rollback|uninstall|create|package|repo (add|update))( |$)/],
  ['kubeadm', /^(init|join|reset|upgrade (apply|node)|certs renew|token create)( |$)/],
  ['podman', containerTool],
  ['systemctl', /^(start|stop|restart|enable|disable|daemon-reload)( |$)/],
])

/** These tools accept a prefix of a command's name. One that was ambiguous has failed, and is not recorded. */
const abbreviating = new Set(['etcdctl', 'etcdutl'])
const etcdCommands: Readonly<Record<string, readonly string[]>> = {
  alarm: ['disarm'],
  compaction: [],
  defrag: [],
  member: ['add', 'promote', 'remove', 'update'],
  snapshot: ['restore', 'save'],
}

function withFullNames([first = '', ...rest]: readonly string[]): string[] {
  const group = completedName(first, Object.keys(etcdCommands))
  const subcommands = Object.hasOwn(etcdCommands, group) ? etcdCommands[group]! : []
  return [group, ...rest.map((word, index) => (index === 0 ? completedName(word, subcommands) : word))]
}

const changesNothing = /^(-h|--help(=true)?|--dry-run(=(?!false|none).*)?|--simulate)$/

export function isRecordedTool(name: string): boolean {
  return changing.has(name)
}

/** `run MACHINE TOOL SUBCOMMAND ARGS`. Flags before the subcommand move to the end, so that patterns need not allow for
 *  them. Undefined for a run that changed nothing. */
export function commandLine(machine: string, tool: string, args: readonly string[]): string | undefined {
  if (args.some((arg) => changesNothing.test(arg))) return undefined
  for (let start = 0; start < args.length; start++) {
    const [arg, previous] = [args[start]!, args[start - 1] ?? '']
    const words = abbreviating.has(tool) ? withFullNames(args.slice(start)) : args.slice(start)
    if (changing.get(tool)?.test(words.slice(0, 2).join(' ')))
      return ['run', machine, tool, ...words, ...args.slice(0, start)].join(' ')
    // Anything but a flag or its value is another subcommand, as in `helm help install`.
    if (!arg.startsWith('-') && !/^-[^=]*$/.test(previous)) return undefined
  }
  return undefined
}
