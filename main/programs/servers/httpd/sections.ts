import type { HttpRequest } from '../../../kernel/http.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import { perlPattern } from '../../lib/regexp/perl.ts'

/** A request, and the file that it maps to. */
export interface Target {
  readonly request: HttpRequest
  readonly port: number
  readonly uri: string
  readonly path: string
  readonly exists: boolean
  readonly isListing: boolean
}

export type Covers = (target: Target) => boolean

/** A directive that guards or produces responses, and is not simulated. */
export interface Unsimulated {
  readonly feature: string
  /** Its file and line. */
  readonly place: string
}

/** Each of these replaces that of an outer section. */
export interface Settings {
  granted?: boolean | Unsimulated
  /** `Order`, `Allow` and `Deny`, with their lines in lower case. */
  hostRules?: (Unsimulated & { readonly line: string })[]
  indexes?: boolean
  overrides?: boolean
  index?: string[]
}

/** The whole server, or a `<Directory>`, `<Files>` or `<Location>` section. */
export interface Section {
  /** Sections of a higher rank are merged later. */
  readonly rank: number
  readonly covers: Covers
  readonly settings: Settings
  /** One with `off` cancels the earlier ones of the same feature. */
  readonly unsimulated: (Unsimulated & { readonly covers: Covers | 'off' })[]
}

export const serverSection = (): Section => ({ rank: 0, covers: () => true, settings: {}, unsimulated: [] })

/** Returns undefined for a pattern that cannot be compiled here. */
export function patternOf(source: string, ignoreCase = false): Pattern | undefined {
  try {
    return perlPattern(source, { ignoreCase, dollarEndOnly: true })
  } catch {
    return undefined
  }
}

/** Whether a URI starts with whole segments. */
export function isUnder(uri: string, given: string): boolean {
  const prefix = given.replace(/\/+/g, '/')
  return uri === prefix || uri.startsWith(prefix.endsWith('/') ? prefix : `${prefix}/`)
}

const kinds = {
  directory: { rank: 1e6, subject: ({ path }: Target): string => path },
  files: { rank: 2e6, subject: ({ path }: Target): string => path.split('/').at(-1)! },
  location: { rank: 4e6, subject: ({ uri }: Target): string => uri },
}

/** Returns undefined for any other kind of section, or a pattern that cannot be compiled. */
export function openSection(
  name: string,
  [first = '', second = '']: readonly string[],
  outer: Section,
): Section | undefined {
  const kind = /^<(directory|files|location)(?:match)?$/.exec(name)?.[1] as keyof typeof kinds | undefined
  if (!kind) return undefined
  const section = (matches: (subject: string) => boolean, rank = kinds[kind].rank): Section => ({
    ...serverSection(),
    rank: rank + outer.rank,
    covers: (target) => outer.covers(target) && matches(kinds[kind].subject(target)),
  })
  if (first === '~' || name.endsWith('match')) {
    const pattern = patternOf(first === '~' ? second : first)
    return pattern && section((subject) => pattern.test(subject))
  }
  if (kind === 'location' && !/[*?[]/.test(first)) return section((uri) => isUnder(uri, first))
  const glob = kind === 'directory' ? first.replace(/\/$/, '') : first
  const depth = glob.split('/').length
  if (kind === 'directory') return section((path) => matchGlob(glob, path.split('/', depth).join('/')), depth)
  return section((subject) => subject.split('/').length === depth && matchGlob(glob, subject))
}

/** Merges the sections that cover a request: the server, directories from the top down, files, then locations. */
export function settingsFor(sections: readonly Section[], target: Target): Settings & { refusal?: Unsimulated } {
  const covering = sections.filter(({ covers }) => covers(target)).sort((one, other) => one.rank - other.rank)
  const settings = Object.assign({}, ...covering.map((section) => section.settings)) as Settings
  const active = new Map<string, Unsimulated>()
  for (const each of covering.flatMap(({ unsimulated }) => unsimulated)) {
    if (each.covers === 'off') active.delete(each.feature)
    else if (each.covers(target)) active.set(each.feature, each)
  }
  const { granted, hostRules = [] } = settings
  const allowsAll = hostRules.some(({ line }) => line === 'allow from all')
  const hostRule = hostRules.find(({ line }) => line.startsWith('deny') || (!allowsAll && /^order (?!deny)/.test(line)))
  return {
    ...settings,
    refusal: [...active.values()][0] ?? hostRule ?? (typeof granted === 'object' ? granted : undefined),
  }
}
