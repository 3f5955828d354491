import type { Inode } from './inode.ts'

/** A change to a file. What it left is the next edit's `before`, or else the file as it is now. */
export interface FileEdit {
  readonly path: string
  readonly time: number
  readonly author: string
  /** Undefined if there was no file. */
  readonly before: string | undefined
  /** Set if the file, or its folder, was moved away. */
  move?: { readonly from: string; readonly to: string }
}

/** The span event for an edit. */
export interface FileEdited {
  readonly name: 'file-edited'
  readonly machine: string
  readonly edit: FileEdit
}

/** Past this or `charactersMax`, older edits are forgotten. */
export const editsMax = 100
/** An edit of a larger file is not remembered. */
export const fileBytesMax = 65_536
const charactersMax = 1_048_576
const folderFilesMax = 40
/** A command truncates, removes and renames in several steps. */
const stepsMs = 1_000
const configurationPath = /^\/(?:etc|(?:usr\/)?lib\/systemd|var\/lib\/kube[\w-]*)\/(?!pods\/|plugins\/)/
const decoder = new TextDecoder()

/** The recent edits that a node's logins made to configuration files. The simulation never reads it. */
export class EditLog {
  onEdit: ((edit: FileEdit) => void) | undefined
  #edits: FileEdit[] = []
  readonly #now: () => number
  readonly #authorOf: (uid: number, path: string) => string

  constructor(now: () => number, authorOf: (uid: number, path: string) => string) {
    this.#now = now
    this.#authorOf = authorOf
  }

  /** Oldest first. */
  list(): readonly FileEdit[] {
    return this.#edits
  }

  /** `find` returns what is at the path before the change. */
  changing(path: string, uid: number, find: () => Inode | undefined): void {
    if (!configurationPath.test(path)) return
    const inode = find()
    const author = this.#authorOf(uid, path)
    if (inode?.kind !== 'directory') return this.#add(path, author, inode)
    for (const name of inode.names().slice(0, folderFilesMax)) this.#add(`${path}/${name}`, author, inode.get(name))
  }

  moved(from: string, to: string): void {
    const isMoved = ({ path, time }: FileEdit): boolean =>
      this.#now() - time < stepsMs && (path === from || path.startsWith(`${from}/`))
    for (const edit of this.#edits.filter(isMoved)) edit.move = { from, to }
  }

  #add(path: string, author: string, inode: Inode | undefined): void {
    if (inode && (inode.kind !== 'file' || inode.generated || inode.size > fileBytesMax)) return
    const time = this.#now()
    const last = this.#edits.findLast((edit) => edit.path === path)
    if (last?.author === author && time - last.time < stepsMs) return
    const edit: FileEdit = { path, time, author, before: inode && decoder.decode(inode.bytes()) }
    this.#edits.push(edit)
    this.onEdit?.(edit)
    let characters = 0
    this.#edits = this.#edits
      .slice(-editsMax)
      .reverse()
      .filter(({ before = '' }) => (characters += before.length) <= charactersMax)
      .reverse()
  }
}
