import { accountRows, findRow, membersOf } from '../../../node/runtime/files/accounts.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'

export interface NewUser {
  readonly name: string
  readonly uid: number
  readonly gid: number
  readonly comment: string
  readonly home: string
  readonly shell: string
  readonly password?: string
}

const dayMs = 86_400_000

export const idOf = (row: readonly string[]): number => Number(row[2])
export const hasId = (rows: readonly string[][], id: number): boolean => rows.some((row) => idOf(row) === id)

/** Undefined unless the text is a valid UID or GID. */
export function parseId(text: string): number | undefined {
  return /^\d{1,10}$/.test(text) && Number(text) < 2 ** 32 - 1 ? Number(text) : undefined
}

/** The first ID from `first` that none of these tables uses. */
export function freeId(first: number, ...tables: readonly (readonly string[][])[]): number {
  const taken = new Set(tables.flat().map(idOf))
  let id = first
  while (taken.has(id)) id++
  return id
}

/** /etc/passwd, /etc/group and /etc/shadow, changed in memory until `save`. */
export class AccountFiles {
  users: string[][]
  groups: string[][]
  #shadow: string[][]
  readonly #files: FileSystem

  constructor({ files }: ProcessContext) {
    this.#files = files
    this.users = accountRows(files, '/etc/passwd')
    this.groups = accountRows(files, '/etc/group')
    this.#shadow = accountRows(files, '/etc/shadow')
  }

  get isWritable(): boolean {
    return (
      this.#files.demand() &&
      (!this.#files.isReadOnly('/etc/passwd') || !!ifReadable(() => this.#files.access('/etc/passwd', 2)))
    )
  }

  user(name: string): string[] | undefined {
    return this.users.find((row) => row[0] === name)
  }

  group(name: string): string[] | undefined {
    return this.groups.find((row) => row[0] === name)
  }

  groupByNameOrId(key: string): string[] | undefined {
    return findRow(this.groups, key)
  }

  /** A user whose primary group this is. */
  primaryUserOf(group: readonly string[]): string | undefined {
    return this.users.find((row) => row[3] === group[2])?.[0]
  }

  addGroup(name: string, gid: number): string[] {
    const row = [name, 'x', String(gid), '']
    this.groups.push(row)
    return row
  }

  addUser({ name, uid, gid, comment, home, shell, password = '!' }: NewUser): void {
    this.users.push([name, 'x', String(uid), String(gid), comment, home, shell])
    this.#shadow.push([name, password, String(Math.floor(this.#files.now() / dayMs)), '0:99999:7:::'])
  }

  setMember(group: string[], name: string, isMember: boolean): void {
    const members = membersOf(group)
    group[3] = (isMember ? [...new Set([...members, name])] : members.filter((each) => each !== name)).join(',')
  }

  /** Also removes the user's own group, unless another account needs it. */
  removeUser(user: readonly string[]): void {
    const name = user[0]!
    this.users = this.users.filter((row) => row !== user)
    this.#shadow = this.#shadow.filter((row) => row[0] !== name)
    for (const group of this.groups) this.setMember(group, name, false)
    const own = this.group(name)
    if (own && own[2] === user[3] && own[3] === '' && !this.primaryUserOf(own)) this.removeGroup(own)
  }

  removeGroup(group: readonly string[]): void {
    this.groups = this.groups.filter((row) => row !== group)
  }

  /** Returns false if the directory exists. */
  makeHome({ home, uid, gid }: NewUser, mode: number): boolean {
    if (this.#files.exists(home)) return false
    this.#files.makeDirectory(home, { parents: true })
    this.#files.change(home, { uid, gid, mode })
    return true
  }

  removeHome(user: readonly string[]): void {
    const home = user[5] ?? ''
    // System accounts have homes such as /bin, which they do not own.
    if (home !== '/' && this.#files.find(home)?.uid === idOf(user)) this.#files.remove(home, { recursive: true })
  }

  save(): void {
    const text = (rows: readonly string[][]): string => rows.map((row) => `${row.join(':')}\n`).join('')
    this.#files.write('/etc/passwd', text(this.users))
    this.#files.write('/etc/group', text(this.groups))
    if (this.#files.exists('/etc/shadow')) this.#files.write('/etc/shadow', text(this.#shadow))
  }
}
