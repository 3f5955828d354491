/** A marked start in a stored lab's folder, which also holds the lab's keys and Secrets. */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { ExerciseText } from '../../../preload/contract/exercise.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { exerciseFiles, writePrivate } from '../store/lab-file.ts'
import { labelIn, trashOf } from '../store/lab-trash.ts'
import type { TypedCommand } from './typed-commands.ts'

export interface MarkedStart {
  readonly id: string
  readonly start: LabCapture
  /** Since the start. */
  readonly commands: TypedCommand[]
  text?: ExerciseText | undefined
}

const version = 1
const { start: startFile, commands: commandsFile } = exerciseFiles

export function saveStart(folder: string, { id, start }: MarkedStart): void {
  writePrivate(join(folder, startFile), JSON.stringify({ version, id, start }), true)
}

/** They have their own file, because the start can take megabytes. `id` tells which start they follow. */
export function saveCommands(folder: string, { id, commands, text }: MarkedStart): void {
  writePrivate(join(folder, commandsFile), JSON.stringify({ id, commands, text }), true)
}

/** Moves a stored lab's start to Recently deleted, even one that cannot be read. Returns the entry's id. */
export async function trashStart(lab: string): Promise<string | undefined> {
  if (!existsSync(join(lab, startFile))) return undefined
  const label = labelIn(lab, { kind: 'exercise', title: `Exercise of lab "${basename(lab)}"` })
  const names = [startFile, commandsFile].filter((name) => existsSync(join(lab, name)))
  const { id } = await trashOf(lab).build(label, (entry) => {
    for (const name of names) writePrivate(join(entry, name), readFileSync(join(lab, name), 'utf8'))
  })
  for (const name of names) removePathSync(join(lab, name))
  return id
}

/** Undefined if no start is marked. Throws with the reason if it cannot be read. */
export function loadStart(folder: string): MarkedStart | undefined {
  if (!existsSync(join(folder, startFile))) return undefined
  const { version: given, id, start } = read(join(folder, startFile))
  if (typeof given === 'number' && given > version) throw new Error('a newer Orrery marked it')
  const lists = [start?.objects, start?.earlierSecrets, start?.machines, start?.spec?.machines]
  if (typeof id !== 'string' || !start || !lists.every(Array.isArray)) throw new Error(`${startFile} is damaged`)
  // Without the commands, the solution is written from the changes.
  const { id: followed, commands, text } = read(join(folder, commandsFile))
  const isCommand = (each: TypedCommand | null): boolean =>
    typeof each?.text === 'string' && typeof each.machine === 'string'
  return {
    id,
    start,
    commands: followed === id && Array.isArray(commands) && commands.every(isCommand) ? commands : [],
    text: followed === id && typeof text?.title === 'string' && typeof text.task === 'string' ? text : undefined,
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
