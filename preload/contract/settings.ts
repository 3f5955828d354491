import { isObject } from '../../main/api/machinery/json-value.ts'

/** User preferences, stored as JSON. Unknown keys are preserved; a value of the wrong type counts as absent. */
export interface Settings {
  readonly theme?: 'system' | 'dark' | 'light'
  readonly motion?: 'system' | 'reduced' | 'full'
  /** Speed at which labs start. */
  readonly speed?: number
  readonly terminalFontSize?: number
  /** Exposes terminal output to screen readers. */
  readonly terminalScreenReader?: boolean
  /** On macOS, Option sends Meta to a terminal's program, and types no characters there. */
  readonly terminalOptionIsMeta?: boolean
  /** False turns off the hints after mistakes. */
  readonly terminalHints?: boolean
  /** The user has responded to the first-run welcome. */
  readonly welcomed?: boolean
  /** Origins that labs may always download from. */
  readonly allowedDownloads?: readonly string[]
  /** Origins that the API servers of labs may always send data to. */
  readonly allowedCalls?: readonly string[]
  /** What the user's AI assistant may do. Read it with `assistantAccess`. */
  readonly assistant?: 'off' | 'read' | 'try'
  /** The denied calls that Problems leaves out, each with its lab's name. */
  readonly expectedDenials?: readonly string[]
  /** The size and open state of the window's panels, under keys that the window chooses. */
  readonly layout?: Readonly<Record<string, number | boolean | string>>
}

type ListName = 'allowedDownloads' | 'allowedCalls' | 'expectedDenials'

/**
 * Null removes a key. `layout` and the lists change by entry, so that windows keep each other's entries: null removes
 * one, and true adds one to a list.
 */
export type SettingsChange = { readonly [K in Exclude<keyof Settings, ListName | 'layout'>]?: Settings[K] | null } & {
  readonly [K in ListName]?: Settings[K] | Readonly<Record<string, true | null>> | null
} & { readonly layout?: Readonly<Record<string, number | boolean | string | null>> | null }

export const expectedDenialEntry = (lab: string, denial: string): string => `${lab}: ${denial}`

export const isListName = (key: string): key is ListName =>
  key === 'allowedDownloads' || key === 'allowedCalls' || key === 'expectedDenials'

export function changedSettings(settings: Settings, change: SettingsChange): Settings {
  return merged(settings, change, (key, old, value) => {
    if (!isObject(value)) return value
    if (key === 'layout') return merged(isObject(old) ? old : {}, value)
    if (!isListName(key)) return value
    const kept = [old ?? []].flat().filter((entry) => typeof entry !== 'string' || !Object.hasOwn(value, entry))
    return [...kept, ...Object.keys(value).filter((entry) => value[entry])]
  })
}

/** One change that has the effect of both. */
export function combinedChange(first: SettingsChange, second: SettingsChange): SettingsChange {
  const both: Record<string, unknown> = { ...first }
  for (const [key, value] of Object.entries<unknown>(second)) {
    const old = both[key]
    both[key] = isObject(old) && isObject(value) ? { ...old, ...value } : value
  }
  return both
}

function merged(
  before: object,
  change: object,
  valueOf = (_key: string, _old: unknown, value: unknown): unknown => value,
): Record<string, unknown> {
  const after: Record<string, unknown> = { ...before }
  for (const [key, value] of Object.entries(change)) {
    if (value === null) delete after[key]
    else if (key !== '__proto__') after[key] = valueOf(key, after[key], value)
  }
  return after
}

export interface SettingsCalls {
  /** Saves the change, and returns all settings. */
  'settings.set': {
    readonly argument: SettingsChange
    readonly result: Settings
  }
}

export interface SettingsStreams {
  /** Emits immediately, then on each change from any window. */
  'settings.state': { readonly argument: null; readonly event: Settings }
}
