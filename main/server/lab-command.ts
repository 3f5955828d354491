import { parseArgs } from 'node:util'
import type { LabSummary } from '../../preload/contract/lab.ts'
import { trashLimits } from '../../preload/contract/trash.ts'
import { homeFolder } from '../lab/host/paths.ts'
import { LabStore } from '../lab/store/lab-store.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { parseServeFlags, UsageError } from '../lab/flags.ts'
import { checkpointCommands } from './checkpoint-commands.ts'
import { formatTable } from './table.ts'
import { reportingDrops, trashCommands, undoAdvice } from './trash-commands.ts'
import { errorText } from '../lab/errors/error-text.ts'

export const usage = `Manage stored labs. Start one with "orrery serve --lab NAME", or open it in the window.

Usage:
  orrery lab list [--json]
  orrery lab create NAME [flags]
  orrery lab delete NAME [--permanently]

Recently deleted keeps what you delete or replace for ${trashLimits.days} days, unless you give --permanently:
  orrery lab deleted [--json] [--erase ID]
  orrery lab bring-back ID [--json]

Checkpoints, of a running or stopped lab:
  orrery lab save NAME CHECKPOINT [--force]
  orrery lab restore NAME CHECKPOINT
  orrery lab checkpoints NAME [--json] [--delete CHECKPOINT [--permanently]]
  orrery lab export NAME FILE [--checkpoint CHECKPOINT] [--force]
  orrery lab import NAME FILE [--trust]
  orrery lab trust NAME            applies your saved permissions to an imported lab, and lets a lab's port
                                   accept credentials that others could know, such as a tutorial's token

Flags of create (see "orrery serve --help"):
  --spec FILE|standard|single|ha|bare|empty   --nodes N   --cloud   --dual-stack   --container-runtime NAME   --seed N
  --kubernetes-version VERSION
`

const text = { type: 'string' } as const
const toggle = { type: 'boolean' } as const
const createFlags = {
  spec: text,
  nodes: text,
  seed: text,
  'kubernetes-version': text,
  'container-runtime': text,
  cloud: toggle,
  'dual-stack': toggle,
}

/** `orrery lab`. Exit codes: 0 done, 1 I/O error, 2 invalid request. */
export async function labCommand(argv: readonly string[]): Promise<number> {
  try {
    process.stdout.write(await reportingDrops(() => run(argv)))
    return 0
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException
    process.stderr.write(`orrery lab: ${errorText(message.split('\n')[0]!)}\n`)
    return error instanceof LabUsageError || error instanceof UsageError || code?.startsWith('ERR_PARSE_ARGS') ? 2 : 1
  }
}

async function run(argv: readonly string[]): Promise<string> {
  const [command = 'help', ...args] = argv
  if (command === 'help' || argv.includes('--help') || argv.includes('-h')) return usage
  const store = new LabStore(homeFolder())
  if (command === 'list') {
    const { values } = parseArgs({ args, options: { json: toggle } })
    return values.json ? `${JSON.stringify(store.list(), null, 2)}\n` : table(store.list())
  }
  if (command === 'create') {
    const { values, positionals } = parseArgs({ args, options: createFlags, allowPositionals: true })
    const name = oneName(positionals)
    store.checkAvailable(name)
    const given = Object.entries(values).map(([flag, value]) => (value === true ? `--${flag}` : `--${flag}=${value}`))
    const flags = await parseServeFlags([`--lab=${name}`, ...given])
    if (flags === 'help') return usage
    await store.create(name, flags.spec)
    const { kind } = flags.spec
    const notes = kind ? (await import('../lab/specs/spec-file.ts')).kindNotes(kind) : ''
    return `lab "${name}" created; start it with: orrery serve --lab ${name}\n${notes}`
  }
  if (command === 'delete') {
    const { values, positionals } = parseArgs({ args, options: { permanently: toggle }, allowPositionals: true })
    const name = oneName(positionals)
    if (!values.permanently) return `lab "${name}" deleted${undoAdvice(await store.delete(name))}\n`
    await store.erase(name)
    return `lab "${name}" deleted for good\n`
  }
  if (Object.hasOwn(trashCommands, command)) return trashCommands[command]!(args)
  if (Object.hasOwn(checkpointCommands, command)) return checkpointCommands[command]!(store, args)
  throw new LabUsageError(`unknown command ${JSON.stringify(command)}; "orrery lab help" lists the commands`)
}

function oneName(positionals: readonly string[]): string {
  if (positionals.length !== 1) throw new LabUsageError('expected exactly one lab name')
  return positionals[0]!
}

function table(labs: readonly LabSummary[]): string {
  if (labs.length === 0) return 'No labs. Create one with: orrery lab create NAME\n'
  const header = ['NAME', 'STATUS', 'CONTROL-PLANES', 'WORKERS', 'RUNTIME', 'FEATURES']
  const rows = labs.map(({ name, usedBy, error, cluster }) => [
    name,
    error ? 'Unreadable' : usedBy ? 'Running' : 'Stopped',
    String(cluster?.controlPlanes ?? '-'),
    String(cluster?.workers.length ?? '-'),
    cluster?.runtimes.join(',') ?? '-',
    [cluster?.cloud && 'cloud', cluster?.dualStack && 'dual-stack'].filter(Boolean).join(',') || '<none>',
  ])
  return formatTable(header, rows)
}
