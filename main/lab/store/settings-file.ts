import { join } from 'node:path'
import { changedSettings, isListName, type Settings } from '../../../preload/contract/settings.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { readSharedFile, updateSharedFile } from '../../kernel/shared-file.node.ts'
import { decodeText, decodeTextStrictly } from '../../kernel/text-file.ts'

const bytesMax = 64 * 1024

type Changes = Readonly<Record<string, unknown>>

interface StoredSettings {
  readonly settings: Settings
  /** Why the file cannot be used. It quotes nothing, because the file may hold secrets. */
  readonly problem?: string
}

export const settingsPathIn = (home: string): string => join(home, 'settings.json')

/** The user's settings, which the processes of all labs share. A damaged file is set aside at the next change. */
export class SettingsFile {
  readonly #path: string
  readonly #listeners = new Set<(settings: Settings) => void>()
  readonly #warn: ((message: string) => void) | undefined
  /** What callers were told last. */
  #reported: Settings = {}
  #lastSound: Settings = {}

  constructor(path: string, warn?: (message: string) => void) {
    this.#warn = warn
    this.#path = path
    this.get()
  }

  get(): Settings {
    const { settings, problem } = readSettings(this.#path)
    if (!problem) this.#lastSound = settings
    if (JSON.stringify(settings) !== JSON.stringify(this.#reported)) this.#report(settings)
    return settings
  }

  /** Saves a `SettingsChange`. Throws when the result is too large to keep. */
  set(changes: Changes): Settings {
    // A whole list stands for what the caller added and removed, so that another process's entries stay.
    const edits = Object.entries(changes).map(([key, value]): [string, unknown] =>
      isListName(key) && Array.isArray(value)
        ? [key, listEdit([this.#reported[key] ?? []].flat(), value as string[])]
        : [key, value],
    )
    return this.update(() => Object.fromEntries(edits))
  }

  /** Like `set`, for changes that depend on what is saved. No other process writes in between. */
  update(changesTo: (saved: Settings) => Changes): Settings {
    let result: Settings = {}
    let aside: string | undefined
    updateSharedFile(this.#path, ({ bytes, setAside }) => {
      const { settings, problem } = parseSettings(this.#path, bytes)
      // The damage may come from an edit that took a permission back.
      const saved = problem
        ? changedSettings(this.#lastSound, { allowedDownloads: null, allowedCalls: null, assistant: null })
        : settings
      result = changedSettings(saved, changesTo(saved))
      const text = `${JSON.stringify(result, null, 2)}\n`
      if (text.length > bytesMax)
        throw new Error(`the settings take ${text.length} bytes, over the limit of ${bytesMax}`)
      // A file that is not UTF-8 is used, but cannot be written back without loss.
      if (bytes && (problem || !isUnicode(bytes))) aside = setAside()
      return text
    })
    this.#report((this.#lastSound = result))
    if (aside) this.#warn?.(`the settings file was damaged or not UTF-8 (moved to ${aside}), and a new one was saved`)
    return result
  }

  onChange(listener: (settings: Settings) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #report(settings: Settings): void {
    this.#reported = settings
    for (const listener of this.#listeners) listener(settings)
  }
}

/** For a file that exists and cannot be used. */
export function settingsWarning(path: string): string | undefined {
  const { problem } = readSettings(path)
  return problem && `${problem}, so the default settings apply; repair or delete it`
}

function readSettings(path: string): StoredSettings {
  try {
    return parseSettings(path, readSharedFile(path))
  } catch (error) {
    return { settings: {}, problem: (error as Error).message }
  }
}

function parseSettings(path: string, bytes: Uint8Array | undefined): StoredSettings {
  if (!bytes) return { settings: {} }
  try {
    const value: unknown = JSON.parse(decodeText(bytes))
    if (isObject(value)) return { settings: value }
  } catch {
    // Reported below.
  }
  return { settings: {}, problem: `${path} cannot be read as a JSON object` }
}

function listEdit(before: readonly string[], after: readonly string[]): Changes {
  const removed = before.filter((entry) => !after.includes(entry)).map((entry) => [entry, null] as const)
  const added = after.filter((entry) => !before.includes(entry)).map((entry) => [entry, true] as const)
  return Object.fromEntries<true | null>([...removed, ...added])
}

function isUnicode(bytes: Uint8Array): boolean {
  try {
    decodeTextStrictly(bytes)
    return true
  } catch {
    return false
  }
}
