/** A marked start in a stored lab's folder, which also holds the lab's keys and Secrets. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { exerciseFiles, writePrivate } from '../store/lab-file.ts'
import type { TypedCommand } from './typed-commands.ts'

export interface MarkedStart {
  readonly id: string
  readonly start: LabCapture
  /** Since the start. */
  readonly commands: TypedCommand[]
}

const version = 1
const { start: startFile, commands: commandsFile } = exerciseFiles

export function saveStart(folder: string, { id, start }: MarkedStart): void {
  writePrivate(join(folder, startFile), JSON.stringify({ version, id, start }), true)
}

/** They have their own file, because the start can take megabytes. `id` tells which start they follow. */
export function saveCommands(folder: string, { id, commands }: MarkedStart): void {
  writePrivate(join(folder, commandsFile), JSON.stringify({ id, commands }), true)
}

export function removeStart(folder: string): void {
  for (const name of [startFile, commandsFile]) removePathSync(join(folder, name))
}

/** Undefined if no start is marked. Throws with the reason if it cannot be read. */
export function loadStart(folder: string): MarkedStart | undefined {
  if (!existsSync(join(folder, startFile))) return undefined
  const { version: given, id, start } = read(join(folder, startFile))
  if (typeof given === 'number' && given > version) throw new Error('a newer Orrery marked it')
  const lists = [start?.objects, start?.earlierSecrets, start?.machines, start?.spec?.machines]
  if (typeof id !== 'string' || !start || !lists.every(Array.isArray)) throw new Error(`${startFile} is damaged`)
  // Without the commands, the solution is written from the changes.
  const { id: followed, commands } = read(join(folder, commandsFile))
  const isCommand = (each: TypedCommand | null): boolean =>
    typeof each?.text === 'string' && typeof each.machine === 'string'
  return {
    id,
    start,
    commands: followed === id && Array.isArray(commands) && commands.every(isCommand) ? commands : [],
  }
}

function read(path: string): Partial<MarkedStart> & { readonly version?: unknown } {
  if (!existsSync(path)) return {}
  const text = readFileSync(path, 'utf8')
  try {
    return (JSON.parse(text) as object | null) ?? {}
  } catch {
    return {}
  }
}
