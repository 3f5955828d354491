import type { FindingKind, ObjectId, RehearsalRun } from './rehearsal.ts'

export const replayFormat = 2
export const replayExtension = '.orrery-replay'

/** A file past a limit is refused. */
export const replayLimits = {
  bytesMax: 16 * 1_048_576,
  /** The nesting of JSON values. */
  depthMax: 100,
  /** The length of a finding's title or cause. */
  textMax: 2_000,
} as const

/** One run of a rehearsal, and what to look at in it. docs/contributors/storage-format.md describes it. */
export interface ReplayFile {
  readonly type: 'orrery-replay'
  readonly format: 1 | typeof replayFormat
  /** The version of Orrery that wrote it. */
  readonly release: string
  readonly workload: ObjectId
  /** As reported, over all seeds. Absent if the run had no finding. */
  readonly finding?: { readonly kind: FindingKind; readonly title: string; readonly cause: string }
  /** Where the run paused in that release. Opening the file finds the moment anew, and compares. */
  readonly pauseAtMs: number
  readonly run: RehearsalRun
  /** What has a made-up value in `run`, or was removed from it. Absent in format 1, which holds the real values. */
  readonly replaced?: readonly Replaced[]
}

export interface Replaced {
  /** Such as `Secret/db`. */
  readonly object: string
  readonly fields: readonly string[]
}

/** Says what a file's passwords were replaced in. Undefined if it had none. */
export function replacedNote(replaced: readonly Replaced[] = []): string | undefined {
  if (replaced.length === 0) return undefined
  // The names come from a file, and are printed on a terminal.
  const names = replaced.slice(0, 5).map(({ object }) => object.replace(/[^\w./-]/g, '?').slice(0, 80))
  const more = replaced.length > names.length ? ` and ${replaced.length - names.length} more` : ''
  return `Passwords were replaced in ${names.join(', ')}${more}. The replay file lists each field under "replaced".`
}

/** What to tell a user who opens a file. One of format 1 still has its real Secrets. */
export function passwordsNote({ format, run, replaced }: ReplayFile): string | undefined {
  if (format !== 1) return replacedNote(replaced)
  const secrets = [...run.objects, ...(run.from ?? [])].filter(({ kind }) => kind === 'Secret')
  const count = new Set(secrets.map(({ metadata }) => metadata.name)).size
  if (count === 0) return undefined
  return `This older file holds ${count === 1 ? '1 Secret' : `${count} Secrets`}, unencrypted. Take care with whom you share it.`
}
