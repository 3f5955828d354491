import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { draftKey, isTooLarge, type Draft, type DraftSource } from '../../../preload/contract/drafts.ts'
import type { TrashEntry } from '../../../preload/contract/trash.ts'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { labNameProblem } from '../host/paths.ts'
import { readTextFile } from '../host/read-text-file.ts'
import { privateFolders } from '../store/folders.ts'
import { writePrivate } from '../store/lab-file.ts'
import { labelIn } from '../store/lab-trash.ts'
import { Trash } from '../store/trash.ts'

const version = 1
const folderName = 'drafts'
const types: readonly unknown[] = ['object', 'file', 'node-file', 'new'] satisfies DraftSource['type'][]

/** Throws unless the value is a source, and returns only those fields. */
export function checkedSource(value: unknown): DraftSource {
  const { type, lab, name } = (value ?? {}) as DraftSource
  if (!types.includes(type) || typeof lab !== 'string' || typeof name !== 'string')
    throw new LabUsageError('a draft needs a type, a lab and a name')
  return { type, lab, name }
}

export function checkedDraft(value: unknown): Draft {
  const source = checkedSource(value)
  const { base, text } = value as Draft
  if (typeof base !== 'string' || typeof text !== 'string') throw new LabUsageError('a draft needs a base and a text')
  const draft = { ...source, base, text }
  if (isTooLarge(draft)) throw new LabUsageError('a draft and its original can have 4 MB together')
  return draft
}

/**
 * One file for each draft. Those of a stored lab are in its folder, so they follow a rename, a copy or a deletion.
 * All others, such as a lesson's, are in the home folder.
 */
export class DraftFiles {
  readonly #home: string

  constructor(home: string) {
    this.#home = home
  }

  /** Oldest first. A file that cannot be read is left alone, and hides no other. */
  list(): Draft[] {
    const labs = namesIn(join(this.#home, 'labs')).filter((lab) => this.#labFolder(lab))
    const found = [undefined, ...labs].flatMap((lab) => {
      const folder = join(lab ? this.#labFolder(lab)! : this.#home, folderName)
      return namesIn(folder).flatMap((name) => (name.endsWith('.json') ? read(join(folder, name), lab) : []))
    })
    found.sort((a, b) => a.changedAt - b.changedAt)
    return [...new Map(found.map(({ draft }) => [draftKey(draft), draft])).values()]
  }

  write(draft: Draft): void {
    const [path, ...others] = this.#pathsOf(draft)
    mkdirSync(dirname(path), privateFolders)
    writePrivate(path, JSON.stringify({ version, ...draft }))
    for (const other of others) removePathSync(other)
  }

  remove(source: DraftSource): void {
    for (const path of this.#pathsOf(source)) removePathSync(path)
  }

  /** Moves a draft to Recently deleted, if it is stored. */
  discard(source: DraftSource): TrashEntry | undefined {
    const path = this.#pathsOf(source).find((each) => existsSync(each))
    if (path === undefined) return undefined
    const label = { kind: 'draft', title: `Draft of ${source.name}`, details: { lab: source.lab } }
    const lab = this.#labFolder(source.lab)
    return new Trash(this.#home).put(path, lab ? labelIn(lab, label) : label)
  }

  /** Stores the draft in the file `path`, and moves one with the same key to Recently deleted. */
  adopt(path: string, lab: string): { readonly draft: Draft; readonly replaced: TrashEntry | undefined } {
    const [found] = read(path, lab)
    if (!found) throw new LabUsageError(`the draft in ${path} cannot be read`)
    const replaced = this.discard(found.draft)
    this.write(found.draft)
    return { draft: found.draft, replaced }
  }

  /** Where the draft belongs, and then where it is if it was written before its lab was stored. */
  #pathsOf(source: DraftSource): [string, ...string[]] {
    const inHome = join(this.#home, folderName, fileName(source))
    const lab = this.#labFolder(source.lab)
    return lab ? [join(lab, folderName, fileName({ ...source, lab: '' })), inHome] : [inHome]
  }

  #labFolder(name: string): string | undefined {
    const folder = join(this.#home, 'labs', name)
    return !labNameProblem(name) && existsSync(join(folder, 'lab.json')) ? folder : undefined
  }
}

const fileName = (source: DraftSource): string =>
  `${createHash('sha256').update(draftKey(source)).digest('hex').slice(0, 32)}.json`

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

/** `lab` is the name that the draft's lab has now. */
function read(path: string, lab: string | undefined): { draft: Draft; changedAt: number }[] {
  try {
    const file = JSON.parse(readTextFile(path)) as { version?: unknown }
    if (file.version !== version) return []
    return [{ draft: { ...checkedDraft(file), ...(lab && { lab }) }, changedAt: statSync(path).mtimeMs }]
  } catch {
    return []
  }
}
