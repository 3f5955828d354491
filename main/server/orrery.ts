import { productFolder } from '../lab/host/paths.ts'
import type { Subcommand } from '../lab/subcommands.ts'
import { checkProcessFolder, selfTestFlag } from '../lab/self-test/command-line.ts'
import { usage } from './usage.ts'

type Command = (argv: readonly string[]) => Promise<number>

/** `orrery`: the Node shell and the terminal's commands in one entry. Each command loads only what it needs. */
const subcommands: Readonly<Record<Subcommand, Command>> = {
  serve: async (argv) => {
    if (argv.includes(selfTestFlag)) return main([selfTestFlag, ...argv])
    const { preloadThread } = await import('../lab/lifecycle/cluster-thread.ts')
    preloadThread(productFolder(), 'server')
    return (await import('./serve.ts')).serve(argv)
  },
  replay: async (argv) => (await import('./serve.ts')).replay(argv),
  connect: async (argv) => (await import('./connect.ts')).connect(argv),
  problems: async (argv) => (await import('./problems-command.ts')).problemsCommand(argv),
  story: async (argv) => (await import('./story-command.ts')).storyCommand(argv),
  mcp: async (argv) => (await import('./mcp/command.ts')).mcpCommand(argv),
  rehearse: async (argv) => (await import('./rehearse/command.ts')).rehearseCommand(argv),
  lab: async (argv) => (await import('./lab-command.ts')).labCommand(argv),
  addon: async (argv) => (await import('./addon-command.ts')).addonCommand(argv),
  lesson: async (argv) => (await import('./lesson-command.ts')).lessonCommand(argv),
  help: () => print(usage),
  version: async () => {
    const { readFileSync } = await import('node:fs')
    const manifest = JSON.parse(readFileSync(`${productFolder()}/package.json`, 'utf8')) as { version: string }
    return print(`orrery ${manifest.version}\n`)
  },
  kubectl: async (argv) => (await import('../cli/kubectl/main.ts')).main(argv),
  etcdctl: async (argv) => (await import('../cli/etcdctl/main.ts')).main(argv),
  systemctl: onNode('systemctl'),
  journalctl: onNode('journalctl'),
  crictl: onNode('crictl'),
  ssh: onNode('ssh'),
}

const commands = new Map<string, Command>([
  ...Object.entries(subcommands),
  ['--help', subcommands.help],
  ['-h', subcommands.help],
  ['--version', subcommands.version],
  [selfTestFlag, async (argv) => (await import('./self-test-command.ts')).selfTestCommand(argv)],
  ['ssh-dispatch', async (argv) => (await import('../cli/ssh/ssh-dispatch.ts')).main(argv)],
  ['powershell-dispatch', fromPowerShell],
])

function onNode(command: string): Command {
  return async (argv) => (await import('../cli/ssh/main.ts')).main(command, argv)
}

function print(text: string): Promise<number> {
  process.stdout.write(text)
  return Promise.resolve(0)
}

/** resources/shell/powershell passes a command and its arguments as JSON, out of cmd.exe's reach. */
async function fromPowerShell(): Promise<number> {
  const [name = '', ...argv] = JSON.parse(process.env.ORRERY_COMMAND ?? '[]') as string[]
  delete process.env.ORRERY_COMMAND
  if (name === 'orrery') return main(argv)
  if (!commands.has(name)) throw new Error('ORRERY_COMMAND is not a known command')
  return main([name === 'ssh' ? 'ssh-dispatch' : name, ...argv])
}

async function main(argv: readonly string[]): Promise<number> {
  const [name = 'help', ...rest] = argv
  const checksFolder = checkProcessFolder(argv)
  if (checksFolder) {
    const { runCheckProcess } = await import('../lab/self-test/check-process.ts')
    await runCheckProcess(checksFolder, 'server').finally(() => process.exit())
  }
  const command = commands.get(name)
  if (command) return command(rest)
  process.stderr.write(`orrery: unknown command "${name}"; "orrery help" lists the commands\n`)
  return 2
}

main(process.argv.slice(2)).then(
  (code) => {
    process.exitCode = code
  },
  (error: unknown) => {
    process.stderr.write(`orrery: ${error instanceof Error ? error.message : String(error)}\n`)
    process.exitCode = 1
  },
)
