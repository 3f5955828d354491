import { existsSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { undoCheckpoint, type CopyReport } from '../../preload/contract/checkpoints.ts'
import { Checkpoints } from '../lab/checkpoints/checkpoints.ts'
import { askHolder } from '../lab/checkpoints/control.ts'
import { perform, type CheckpointRequest } from '../lab/checkpoints/requests.ts'
import { homeFolder } from '../lab/host/paths.ts'
import type { LabStore } from '../lab/store/lab-store.ts'
import { lockHolder, lockLab } from '../lab/store/lock.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { formatTable } from './table.ts'

const text = { type: 'string' } as const
const toggle = { type: 'boolean' } as const
const allowPositionals = true
const portNote = "Its port accepts the cluster's tokens and certificates, unless your settings refuse them.\n"

/** Subcommands of `orrery lab`. Each returns what to print. */
export const checkpointCommands: Readonly<Record<string, (store: LabStore, args: string[]) => Promise<string>>> = {
  async save(store, args) {
    const { values, positionals } = parseArgs({ args, allowPositionals, options: { force: toggle } })
    const [lab, name] = operands(positionals, 'save', 'NAME', 'CHECKPOINT')
    const report = await send(store, lab, { action: 'save', name, replace: values.force })
    return `${reportText(report)}checkpoint "${name}" of lab "${lab}" saved\n`
  },

  async restore(store, args) {
    const [lab, name] = operands(parseArgs({ args, allowPositionals }).positionals, 'restore', 'NAME', 'CHECKPOINT')
    await send(store, lab, { action: 'restore', name })
    return `lab "${lab}" restored to "${name}"; to undo: orrery lab restore ${lab} ${undoCheckpoint}\n`
  },

  async checkpoints(store, args) {
    const { values, positionals } = parseArgs({ args, allowPositionals, options: { json: toggle, delete: text } })
    const [lab] = operands(positionals, 'checkpoints', 'NAME')
    if (values.delete !== undefined) {
      await send(store, lab, { action: 'delete', name: values.delete })
      return `checkpoint "${values.delete}" deleted\n`
    }
    const list = await new Checkpoints(store.folderOf(lab)).list()
    if (values.json) return `${JSON.stringify(list, null, 2)}\n`
    if (list.length === 0) return `No checkpoints. Save one with: orrery lab save ${lab} CHECKPOINT\n`
    const rows = list.map(({ name, savedAt, bytes }) => [
      name,
      new Date(savedAt).toISOString().replace(/\.\d+/, ''),
      `${(bytes / 1024 ** 2).toFixed(1)} MiB`,
    ])
    return formatTable(['NAME', 'SAVED', 'SIZE'], rows)
  },

  async export(store, args) {
    const { values, positionals } = parseArgs({ args, allowPositionals, options: { checkpoint: text, force: toggle } })
    const [lab, path] = operands(positionals, 'export', 'NAME', 'FILE')
    const file = resolve(path)
    if (!existsSync(dirname(file))) throw new LabUsageError(`the folder ${dirname(file)} does not exist`)
    const existing = statSync(file, { throwIfNoEntry: false })
    if (existing && !existing.isFile()) throw new LabUsageError(`${path} is not a regular file`)
    if (existing && !values.force) throw new LabUsageError(`${path} already exists; --force replaces it`)
    const report = await send(store, lab, { action: 'export', file, name: values.checkpoint })
    return `${reportText(report)}lab "${lab}" exported to ${path}; the file contains its Secrets and private keys\n`
  },

  async import(store, args) {
    const { values, positionals } = parseArgs({ args, allowPositionals, options: { trust: toggle } })
    const [lab, file] = operands(positionals, 'import', 'NAME', 'FILE')
    const { importLab } = await import('../lab/checkpoints/import-lab.ts')
    await importLab(store, file, lab, file)
    if (values.trust) await store.trust(lab)
    const note = values.trust
      ? ''
      : `Its webhooks cannot reach outside the lab until you run: orrery lab trust ${lab}\n`
    return `lab "${lab}" imported; start it with: orrery serve --lab ${lab}\n${note}`
  },

  async trust(store, args) {
    const [lab] = operands(parseArgs({ args, allowPositionals }).positionals, 'trust', 'NAME')
    await store.trust(lab)
    return `webhooks of lab "${lab}" can now reach this computer and its network\n${portNote}`
  },
}

function operands<Names extends string[]>(
  given: string[],
  command: string,
  ...names: Names
): { [N in keyof Names]: string } {
  if (given.length !== names.length) throw new LabUsageError(`usage: orrery lab ${command} ${names.join(' ')}`)
  return given as { [N in keyof Names]: string }
}

function reportText({ skipped, notes }: CopyReport): string {
  return [...skipped.map((each) => `left out: ${JSON.stringify(each)}`), ...notes].map((line) => `${line}\n`).join('')
}

async function send(store: LabStore, lab: string, request: CheckpointRequest): Promise<CopyReport> {
  const folder = store.folderOf(lab)
  const holder = lockHolder(homeFolder(), lab)
  if (holder !== undefined) {
    const { skipped, notes = [] } = await askHolder(folder, lab, holder, request)
    return { skipped, notes }
  }
  const release = lockLab(homeFolder(), lab)
  return { skipped: await perform(new Checkpoints(folder), request).finally(release), notes: [] }
}
