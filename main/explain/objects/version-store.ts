/** The estimated memory overhead of one version. */
const overheadBytes = 400

export interface StoredVersion<T> {
  readonly time: number
  /** Undefined if the key was deleted. */
  readonly value: T | undefined
  readonly bytes: number
}

interface Replacement<T> {
  readonly time: number
  readonly table: Map<string, StoredVersion<T>[]>
  readonly key: string
  next?: Replacement<T>
}

export interface Retention {
  readonly ageMs: number
  readonly bytes: number
}

/** Tables of values as of any instant since `from`. Replaced versions are dropped oldest first; current ones stay. */
export class VersionStore<T> {
  from = 0
  /** The memory that replaced versions use. */
  bytes = 0
  readonly #retention: Retention
  readonly #tables = new Map<string, Map<string, StoredVersion<T>[]>>()
  #oldest: Replacement<T> | undefined
  #newest: Replacement<T> | undefined

  constructor(retention: Retention) {
    this.#retention = retention
  }

  /** `time` must not decrease. An undefined value deletes the key. */
  set(name: string, key: string, time: number, value: T | undefined, bytes = 0): void {
    let table = this.#tables.get(name)
    if (!table) this.#tables.set(name, (table = new Map<string, StoredVersion<T>[]>()))
    const versions = table.get(key)
    const last = versions?.at(-1)
    if (last?.value === value) return
    const version = { time, value, bytes: bytes + overheadBytes }
    if (!versions || !last) return void table.set(key, [version])
    versions.push(version)
    this.bytes += last.bytes
    const replacement = { time, table, key }
    if (this.#oldest) this.#newest!.next = replacement
    else this.#oldest = replacement
    this.#newest = replacement
    this.#trim(time)
  }

  at(name: string, time: number): Map<string, T> {
    const values = new Map<string, T>()
    for (const [key, versions] of this.#tables.get(name) ?? []) {
      const value = versions.findLast((version) => version.time <= time)?.value
      if (value !== undefined) values.set(key, value)
    }
    return values
  }

  get(name: string, key: string, time: number): T | undefined {
    const versions = this.#tables.get(name)?.get(key)
    return versions?.findLast((version) => version.time <= time)?.value
  }

  /** Oldest first. */
  of(name: string, key: string): readonly StoredVersion<T>[] {
    return this.#tables.get(name)?.get(key) ?? []
  }

  /** The versions of each key that starts with `prefix`, oldest first. */
  under(name: string, prefix: string): (readonly StoredVersion<T>[])[] {
    const found: StoredVersion<T>[][] = []
    for (const [key, versions] of this.#tables.get(name) ?? []) if (key.startsWith(prefix)) found.push(versions)
    return found
  }

  #trim(now: number): void {
    const { ageMs, bytes } = this.#retention
    while (this.#oldest && (this.bytes > bytes || this.#oldest.time < now - ageMs)) {
      const { time, table, key } = this.#oldest
      const versions = table.get(key)!
      this.bytes -= versions.shift()!.bytes
      if (versions.length === 1 && versions[0]!.value === undefined) table.delete(key)
      this.from = time
      this.#oldest = this.#oldest.next
    }
  }
}
