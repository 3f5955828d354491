/** The commands that take back what some changes did to the nodes' files and units. */
import type { ShellCommand } from '../../../preload/contract/finding.ts'
import { programOf } from '../../node/runtime/processes/user-commands.ts'
import { groupBy } from '../../explain/objects/group-by.ts'
import type { Command } from '../../explain/observer/history/command.ts'
import type { ObservedNode } from '../../explain/observer/health/facts/cluster.ts'
import { onNode } from '../../explain/observer/health/facts/commands.ts'
import { isSecret } from '../../explain/observer/health/facts/file-secrets.ts'
import { findFile, readFile } from '../../explain/observer/health/facts/files.ts'
import { editing } from '../../explain/observer/health/history/file-history.ts'
import { hunksOf } from '../../explain/observer/health/history/line-edits.ts'
import { revertingScript } from '../../explain/observer/health/history/reverting-script.ts'
import { revertedText } from './revert.ts'

type Edit = Command['edits'][number]
export type Nodes = ReadonlyMap<string, ObservedNode>

const opposites = new Map([
  ['stop', 'start'],
  ['disable', 'enable'],
  ['mask', 'unmask'],
])

/** What an edit left in its file. `all` are the log's changes. */
export function textAfter(edit: Edit, all: readonly Command[], node: ObservedNode): string | undefined {
  const edits = all
    .flatMap((each) => each.edits)
    .filter(({ machine, path }) => machine === edit.machine && path === edit.path)
  const next = edits[edits.indexOf(edit) + 1]
  return next ? next.before : readFile(node, edit.path)
}

function writing(node: ObservedNode, path: string, text: string, current: string | undefined): ShellCommand[] {
  const hunks = hunksOf(text, current ?? '')
  const isSecretText = isSecret(hunks.flatMap(({ removed, added }) => [...removed, ...added]).join('\n'), text)
  if (current && hunks.length > 0 && !isSecretText)
    return [editing(path, hunks, onNode(node, 'sed', '-i', ...revertingScript(hunks), path))]
  const command = { node: node.spec.name, words: ['dd', 'status=none', `of=${path}`], input: text }
  const folder = path.slice(0, path.lastIndexOf('/'))
  return [
    ...(current === undefined && !findFile(node, folder) ? [onNode(node, 'mkdir', '-p', folder)] : []),
    editing(path, hunks, { ...command, ...(isSecret(text) && { hasSecrets: true }) }),
  ]
}

export function fileUndo(changes: readonly Command[], all: readonly Command[], nodes: Nodes): ShellCommand[] {
  const edits = changes.flatMap((each) => each.edits)
  const movedTo = edits.flatMap(({ move }) => move?.to ?? [])
  const commands = [...groupBy(edits, ({ machine, path }) => [`${machine}:${path}`]).values()].flatMap((own) => {
    const { machine, path, move } = own[0]!
    const node = nodes.get(machine)
    if (!node?.machine.poweredOn || movedTo.some((to) => `${path}/`.startsWith(`${to}/`))) return []
    const current = readFile(node, path)
    const text = own.reduceRight((now, edit) => revertedText(edit.before, textAfter(edit, all, node), now), current)
    if (text === current) return []
    if (text === undefined) return onNode(node, 'rm', path)
    const isMoved = move && current === undefined && readFile(node, move.to + path.slice(move.from.length)) === text
    return isMoved ? onNode(node, 'mv', move.to, move.from) : writing(node, path, text, current)
  })
  return [...new Map(commands.map((command) => [JSON.stringify(command), command])).values()]
}

export function unitUndo({ run }: Command): ShellCommand[] {
  if (!run || programOf(run.argv) !== 'systemctl') return []
  const words = run.argv.slice(1)
  if (!words.some((word) => opposites.has(word))) return []
  return [{ node: run.machine, words: ['systemctl', ...words.map((word) => opposites.get(word) ?? word)] }]
}

/** Continues the processes that a command stopped. */
export function signalUndo({ run }: Command): ShellCommand[] {
  if (!run || !['kill', 'pkill', 'killall'].includes(programOf(run.argv))) return []
  const { argv, machine } = run
  const at = argv.findIndex((word, index) => {
    const isValue = /^(-s|-n|--signal)$/.test(argv[index - 1] ?? '')
    return (isValue ? /^((SIG)?STOP|19)$/i : /^(-|--signal=)((SIG)?STOP|19)$/i).test(word)
  })
  // A job's number means nothing to another shell.
  if (at < 0 || argv.some((word) => word.startsWith('%'))) return []
  return [{ node: machine, words: argv.with(at, argv[at]!.replace(/STOP/i, 'CONT').replace('19', '18')) }]
}

/** Restarts the units that may have read an edited file: those that have started or failed since. */
export function unitRestarts(changes: readonly Command[], nodes: Nodes): ShellCommand[] {
  const byMachine = groupBy(
    changes.flatMap(({ edits }) => edits),
    ({ machine }) => [machine],
  )
  return [...byMachine].flatMap(([machine, [first]]) => {
    const node = nodes.get(machine)
    if (!node?.machine.poweredOn) return []
    const units = node.systemd.names().filter((name) => {
      const { since, enabled } = node.systemd.status(name)
      return enabled && since >= first!.time && !/^ssh/.test(name)
    })
    // A new kubelet also forgets the back-off of a static pod.
    const all = new Set([...units, ...(node.systemd.find('kubelet')?.enabled ? ['kubelet'] : [])])
    if (all.size === 0) return []
    return [
      onNode(node, 'systemctl', 'daemon-reload'),
      ...[...all]
        .filter((name) => node.systemd.status(name).state === 'failed')
        .map((name) => onNode(node, 'systemctl', 'reset-failed', name)),
      onNode(node, 'systemctl', 'restart', ...all),
    ]
  })
}
