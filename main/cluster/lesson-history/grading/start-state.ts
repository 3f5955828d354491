import type { KubeObject } from '../../../api/machinery/object.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { FileError } from '../../../node/file-error.ts'
import { DirectoryInode, FileInode } from '../../../node/runtime/files/inode.ts'
import { runtimeState } from '../../../node/runtime/state.ts'

const root = '/opt/orrery/start'

export interface ObjectKey {
  readonly group: string
  readonly resource: string
  /** '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

/** An object that differs from the start, or did. */
export interface StartEntry extends ObjectKey {
  /** The object before its first change. Undefined if it was created later. */
  readonly before?: KubeObject
  /** Set if a controller changed it: 'orphaned' if it lost its owner. */
  readonly cause?: 'controller' | 'orphaned'
  /** The paths that users' updates changed. Undefined once a user has deleted it, as then every field is theirs. */
  readonly edited?: readonly string[]
  /** For a ConfigMap or Secret: the data that each pod started with, by `runOf`. */
  readonly readBy?: Readonly<Record<string, Readonly<Record<string, string>>>>
}

/**
 * The start of a task, as the earlier versions of the objects that have changed since. Unlike a snapshot, this needs no
 * API server at the start, and a check reads only what has changed. It is a directory on the first control-plane node,
 * so it is stored, replayed and branched with the lab.
 */
export class StartState {
  readonly #machine: Machine
  readonly #directory: DirectoryInode

  private constructor(machine: Machine, directory: DirectoryInode) {
    this.#machine = machine
    this.#directory = directory
  }

  /** Undefined unless the lab's lesson has a check or a declaration. */
  static of(machine: Machine | undefined): StartState | undefined {
    try {
      const found = machine && runtimeState(machine).files.find(root, false)
      return found?.kind === 'directory' ? new StartState(machine!, found) : undefined
    } catch (error) {
      // /opt may be a file or a loop of links, which must not fail the user's request.
      if (error instanceof FileError) return undefined
      throw error
    }
  }

  static begin(machine: Machine, declared: readonly string[] | undefined): void {
    const directory = new DirectoryInode()
    runtimeState(machine).files.place(root, directory)
    new StartState(machine, directory).#write(declared ? 'declared' : 'open', declared?.join('\n') ?? '')
  }

  /** The lesson has no declaration, so anything may change. */
  get isOpen(): boolean {
    return this.#read('open') !== undefined
  }

  get declared(): string[] {
    return (this.#read('declared') ?? '').split('\n').filter(Boolean)
  }

  /** While a lesson's own scripts run, what they change becomes part of the start. */
  get isSettingUp(): boolean {
    return this.#read('setting-up') !== undefined
  }

  set isSettingUp(value: boolean) {
    this.#write('setting-up', value ? '' : undefined)
  }

  get(key: ObjectKey): StartEntry | undefined {
    return this.#entry(fileName(key))
  }

  set(entry: StartEntry): void {
    this.#write(fileName(entry), JSON.stringify(entry))
  }

  delete(key: ObjectKey): void {
    this.#write(fileName(key), undefined)
  }

  entries(): StartEntry[] {
    const names = runtimeState(this.#machine).files.list(root)
    return names.toSorted().flatMap((name) => (name.endsWith('.json') ? (this.#entry(name) ?? []) : []))
  }

  /** Root can edit the files, so a damaged one counts as absent. */
  #entry(name: string): StartEntry | undefined {
    try {
      const entry = JSON.parse(this.#read(name) ?? 'null') as StartEntry | null
      return entry && fileName(entry) === name && (!entry.before || entry.before.metadata) ? entry : undefined
    } catch {
      return undefined
    }
  }

  #read(name: string): string | undefined {
    const file = this.#directory.get(name)
    return file?.kind === 'file' ? new TextDecoder().decode(file.slice(0, file.size)) : undefined
  }

  /** Bypasses the disk's capacity, because a lesson may fill the disk. */
  #write(name: string, text: string | undefined): void {
    const { files, kept } = runtimeState(this.#machine)
    if (text !== undefined) files.place(`${root}/${name}`, new FileInode(text))
    else if (this.#directory.get(name)) files.remove(`${root}/${name}`, { recursive: true })
    kept.markEdited()
  }
}

/** Hashed, because a name may be longer than a file's. */
function fileName({ group, resource, namespace, name }: ObjectKey): string {
  return `${resource.slice(0, 63)}-${sha256(new TextEncoder().encode(`${group}/${namespace}/${name}`)).slice(0, 24)}.json`
}
