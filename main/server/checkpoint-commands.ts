import { existsSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import type { CopyReport } from '../../preload/contract/checkpoints.ts'
import { Checkpoints } from '../lab/checkpoints/checkpoints.ts'
import type { CheckpointRequest } from '../lab/checkpoints/requests.ts'
import { sendRequest } from '../lab/checkpoints/send-request.ts'
import { homeFolder } from '../lab/host/paths.ts'
import type { LabStore } from '../lab/store/lab-store.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { formatTable, sizeCell, timeCell } from './table.ts'
import { undoAdvice } from './trash-commands.ts'

const text = { type: 'string' } as const
const toggle = { type: 'boolean' } as const
const allowPositionals = true
const portNote = "Its port accepts the cluster's tokens and certificates, unless your settings refuse them.\n"

/** Subcommands of `orrery lab`. Each returns what to print. */
export const checkpointCommands: Readonly<Record<string, (store: LabStore, args: string[]) => Promise<string>>> = {
  async save(_store, args) {
    const { values, positionals } = parseArgs({ args, allowPositionals, options: { force: toggle } })
    const [lab, name] = operands(positionals, 'save', 'NAME', 'CHECKPOINT')
    const report = await send(lab, { action: 'save', name, replace: values.force })
    const replaced = report.undo ? `; to get the old one: orrery lab bring-back ${report.undo}` : ''
    return `${reportText(report)}checkpoint "${name}" of lab "${lab}" saved${replaced}\n`
  },

  async restore(_store, args) {
    const [lab, name] = operands(parseArgs({ args, allowPositionals }).positionals, 'restore', 'NAME', 'CHECKPOINT')
    const { undo } = await send(lab, { action: 'restore', name })
    return `lab "${lab}" restored to "${name}"${undoAdvice(undo)}\n`
  },

  async checkpoints(store, args) {
    const options = { json: toggle, delete: text, permanently: toggle }
    const { values, positionals } = parseArgs({ args, allowPositionals, options })
    const [lab] = operands(positionals, 'checkpoints', 'NAME')
    if (values.delete !== undefined) {
      const { undo } = await send(lab, { action: 'delete', name: values.delete, permanently: values.permanently })
      return `checkpoint "${values.delete}" deleted${undoAdvice(undo)}\n`
    }
    if (values.permanently) throw new LabUsageError('--permanently needs --delete CHECKPOINT')
    const list = await new Checkpoints(store.folderOf(lab)).list()
    if (values.json) return `${JSON.stringify(list, null, 2)}\n`
    if (list.length === 0) return `No checkpoints. Save one with: orrery lab save ${lab} CHECKPOINT\n`
    const rows = list.map(({ name, savedAt, bytes }) => [name, timeCell(savedAt), sizeCell(bytes)])
    return formatTable(['NAME', 'SAVED', 'SIZE'], rows)
  },

  async export(_store, args) {
    const { values, positionals } = parseArgs({ args, allowPositionals, options: { checkpoint: text, force: toggle } })
    const [lab, path] = operands(positionals, 'export', 'NAME', 'FILE')
    const file = resolve(path)
    if (!existsSync(dirname(file))) throw new LabUsageError(`the folder ${dirname(file)} does not exist`)
    const existing = statSync(file, { throwIfNoEntry: false })
    if (existing && !existing.isFile()) throw new LabUsageError(`${path} is not a regular file`)
    if (existing && !values.force) throw new LabUsageError(`${path} already exists; --force replaces it`)
    const report = await send(lab, { action: 'export', file, name: values.checkpoint })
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
      : `Your saved permissions do not apply to it until you run: orrery lab trust ${lab}\n`
    return `lab "${lab}" imported; start it with: orrery serve --lab ${lab}\n${note}`
  },

  async trust(store, args) {
    const [lab] = operands(parseArgs({ args, allowPositionals }).positionals, 'trust', 'NAME')
    await store.trust(lab)
    return `your saved permissions now apply to lab "${lab}"\n${portNote}`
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

function send(lab: string, request: CheckpointRequest): Promise<CopyReport> {
  return sendRequest(homeFolder(), lab, request)
}
