import { Keyspace, notInteger, wrongArity, type StoredKey } from './keyspace.ts'
import { error, isError, status, type Reply } from './resp.ts'

const indexMax = 2 ** 31 - 1
const outOfRange = error('ERR DB index is out of range')

/** A snapshot or an append-only file uses a database that the server is not configured to have. */
export class TooFewDatabases extends Error {}

/** The database that a connection, an append-only file or a replication stream has selected. */
export interface Selection {
  database: number
}

const isInteger = (word: string): boolean => /^(?:0|-?[1-9]\d*)$/.test(word) && Math.abs(Number(word)) < 2 ** 63
const isInt32 = (word: string): boolean => isInteger(word) && Number(word) <= indexMax && Number(word) >= -indexMax - 1

/** The numbered databases of one Redis server, and the commands that involve more than one. */
export class Databases {
  readonly #count: number
  readonly #keyspaces = new Map<number, Keyspace>()

  constructor(count: number) {
    this.#count = count
  }

  /** The databases that have keys, in order. */
  get used(): [index: number, keys: Keyspace][] {
    return [...this.#keyspaces].filter(([, keys]) => keys.size > 0).sort(([a], [b]) => a - b)
  }

  get hasExpiry(): boolean {
    return [...this.#keyspaces.values()].some((keys) => keys.expiring > 0)
  }

  get sizeBytes(): number {
    return this.used.reduce((sum, [, keys]) => sum + keys.sizeBytes, 0)
  }

  /** Runs a command and returns its reply, or undefined if it is not a command on data. */
  run(selection: Selection, words: readonly string[], now: number): Reply | undefined {
    const [name = '', first = '', second = ''] = words
    switch (name.toUpperCase()) {
      case 'SELECT':
        return this.select(selection, words)
      case 'MOVE':
        return words.length === 3 ? this.#move(selection.database, first, second, now) : wrongArity(name)
      case 'SWAPDB':
        return words.length === 3 ? this.#swap(first, second) : wrongArity(name)
      case 'FLUSHDB':
      case 'FLUSHALL':
        if (words.length > 2 || (words.length === 2 && !/^a?sync$/i.test(first))) return error('ERR syntax error')
        if (name.toUpperCase() === 'FLUSHALL') this.#keyspaces.clear()
        else this.#keyspaces.delete(selection.database)
        return status('OK')
      default:
        return this.#keyspace(selection.database).run(words, now)
    }
  }

  select(selection: Selection, words: readonly string[]): Reply {
    const index = words.length === 2 ? this.#indexOf(words[1]!) : wrongArity('select')
    if (typeof index !== 'number') return index
    selection.database = index
    return status('OK')
  }

  /** Runs a write that another server, or an earlier run, has accepted. Throws TooFewDatabases. */
  replay(selection: Selection, words: readonly string[], now: number): void {
    if (this.run(selection, words, now) === outOfRange) throw new TooFewDatabases()
  }

  /** Serializes all keys as text, for a snapshot. A key of database 0 has no number. */
  dump(): string {
    return JSON.stringify(
      this.used.flatMap(([index, keys]) => keys.dump().map((key) => (index === 0 ? key : [...key, index]))),
    )
  }

  /** Adds the keys of a snapshot. Throws TooFewDatabases. */
  load(text: string): void {
    for (const [key, kind, data, expires, index = 0] of JSON.parse(text) as [...StoredKey, number?][]) {
      if (index >= this.#count) throw new TooFewDatabases()
      this.#keyspace(index).load([key, kind, data, expires])
    }
  }

  #keyspace(index: number): Keyspace {
    let keys = this.#keyspaces.get(index)
    if (!keys) this.#keyspaces.set(index, (keys = new Keyspace()))
    return keys
  }

  /** Returns a database's number, or else the error reply. */
  #indexOf(word: string): Reply {
    if (!isInteger(word)) return notInteger
    if (!isInt32(word)) return error(`ERR value is out of range, value must between ${-indexMax - 1} and ${indexMax}`)
    return Number(word) >= 0 && Number(word) < this.#count ? Number(word) : outOfRange
  }

  #move(from: number, key: string, target: string, now: number): Reply {
    const to = this.#indexOf(target)
    if (typeof to !== 'number') return to
    if (to === from) return error('ERR source and destination objects are the same')
    return Number(this.#keyspace(from).moveTo(this.#keyspace(to), key, now))
  }

  #swap(first: string, second: string): Reply {
    if (!isInt32(first)) return error('ERR invalid first DB index')
    if (!isInt32(second)) return error('ERR invalid second DB index')
    if (isError(this.#indexOf(first)) || isError(this.#indexOf(second))) return outOfRange
    const [a, b] = [Number(first), Number(second)]
    const former = this.#keyspace(a)
    this.#keyspaces.set(a, this.#keyspace(b)).set(b, former)
    return status('OK')
  }
}

/** Returns the commands that repeat a write on `database` in a stream, which starts with SELECT if the stream is elsewhere. */
export function onDatabase(stream: Selection, database: number, words: readonly string[]): (readonly string[])[] {
  if (stream.database === database) return [words]
  stream.database = database
  return [['SELECT', String(database)], words]
}
