import type { FindingKind, ObjectId, RehearsalRun } from './rehearsal.ts'

export const replayFormat = 1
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
  readonly format: typeof replayFormat
  /** The version of Orrery that wrote it. */
  readonly release: string
  readonly workload: ObjectId
  /** As reported, over all seeds. Absent if the run had no finding. */
  readonly finding?: { readonly kind: FindingKind; readonly title: string; readonly cause: string }
  /** Where the run paused in that release. Opening the file finds the moment anew, and compares. */
  readonly pauseAtMs: number
  readonly run: RehearsalRun
}

/** The names of the Secrets in a run. */
export function secretsOf({ objects, from = [] }: Pick<RehearsalRun, 'objects' | 'from'>): string[] {
  const secrets = [...objects, ...from].filter(({ apiVersion, kind }) => apiVersion === 'v1' && kind === 'Secret')
  return [...new Set(secrets.map(({ metadata }) => String(metadata.name ?? '(unnamed)')))]
}

/** Undefined without Secrets. */
export function secretsWarning(secrets: readonly string[]): string | undefined {
  if (secrets.length === 0) return undefined
  const names = secrets.slice(0, 3).map((name) => name.replace(/[^\w.()-]/g, '?').slice(0, 63))
  const listed = `${names.join(', ')}${secrets.length > 3 ? ', …' : ''}`
  const count = secrets.length === 1 ? '1 Secret' : `${secrets.length} Secrets`
  return `The replay file holds ${count} (${listed}), unencrypted. Share it only with people who may read them.`
}
