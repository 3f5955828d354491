import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { renamePathSync } from '../../kernel/busy-files.node.ts'
import type { Settings } from '../../../preload/contract/settings.ts'
import { decodeText, decodeTextStrictly } from '../../kernel/text-file.ts'
import { writePrivate } from './lab-file.ts'

const bytesMax = 64 * 1024

export const settingsPathIn = (home: string): string => join(home, 'settings.json')

/** The user's settings, kept as JSON. A damaged file counts as empty and is moved aside at the next change. */
export class SettingsFile {
  readonly #path: string
  readonly #listeners = new Set<(settings: Settings) => void>()
  #settings: Settings
  readonly #warn: ((message: string) => void) | undefined

  constructor(path: string, warn?: (message: string) => void) {
    this.#warn = warn
    this.#path = path
    this.#settings = read(path) ?? {}
  }

  get(): Settings {
    return this.#settings
  }

  /** Merges; a key set to null is removed. Throws when the result is too large to keep. */
  set(changes: Readonly<Record<string, unknown>>): Settings {
    // Read again: the processes of other labs share the file.
    const merged: Record<string, unknown> = { ...this.#settings, ...read(this.#path) }
    for (const [key, value] of Object.entries(changes)) {
      if (value === null) delete merged[key]
      else if (key !== '__proto__') merged[key] = value
    }
    const text = `${JSON.stringify(merged, null, 2)}\n`
    if (text.length > bytesMax) throw new Error(`the settings take ${text.length} bytes, over the limit of ${bytesMax}`)
    mkdirSync(dirname(this.#path), { recursive: true })
    // A file that is not UTF-8 is used, but cannot be written back without loss.
    if (existsSync(this.#path) && !read(this.#path, decodeTextStrictly)) {
      const aside = `${this.#path}.damaged-${Date.now()}`
      renamePathSync(this.#path, aside)
      this.#warn?.(`the settings file was damaged or not UTF-8 (moved to ${aside})`)
    }
    writePrivate(this.#path, text)
    this.#settings = merged as Settings
    for (const listener of this.#listeners) listener(this.#settings)
    return this.#settings
  }

  onChange(listener: (settings: Settings) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
}

/** For a file that exists and cannot be used. It quotes nothing, because the file may hold secrets. */
export function settingsWarning(path: string): string | undefined {
  if (!existsSync(path) || read(path)) return undefined
  return `${path} cannot be read as a JSON object, so the default settings apply; repair or delete it`
}

function read(path: string, decode: (bytes: Uint8Array) => string = decodeText): Settings | undefined {
  try {
    const value: unknown = JSON.parse(decode(readFileSync(path)))
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Settings) : undefined
  } catch {
    return undefined
  }
}
