import { createHash, randomUUID } from 'node:crypto'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { savedLessonsMax } from '../../../../preload/contract/study.ts'
import { recordingFolder } from '../../../cluster-thread/storage-layout.ts'
import { removePathSync } from '../../../kernel/busy-files.node.ts'
import { readTextFile } from '../../host/read-text-file.ts'
import { writePrivate } from '../../store/lab-file.ts'
import { lockHolder } from '../../store/lock.ts'
import type { Lesson } from '../format/lesson.ts'
import { outagesSchema } from '../runner/restore.ts'
import { attemptsFolder } from './saved-folders.ts'

const version = 1
const fileName = 'attempt.json'
export const bytesMaxDefault = 2 ** 30
/** An attempt with less time than this and no step passed was only a look at the lesson. */
const briefSeconds = 60

const count = v.pipe(v.number(), v.integer(), v.minValue(0))
const score = v.optional(v.object({ lost: count, requests: count }))
const page = v.object({
  setup: v.optional(v.object({ output: v.string(), error: v.optional(v.string()) })),
  result: v.optional(
    v.object({
      passed: v.boolean(),
      isAnswered: v.optional(v.boolean()),
      checks: v.array(
        v.object({
          passed: v.boolean(),
          text: v.string(),
          guard: v.optional(v.literal(true)),
          found: v.optional(v.string()),
          marked: v.optional(v.string()),
        }),
      ),
      remarks: v.optional(v.array(v.object({ text: v.string(), undo: v.string() }))),
      output: v.string(),
      score,
    }),
  ),
  hintsShown: v.optional(count),
  openedHints: v.optional(v.array(count)),
  solutionShown: v.optional(v.boolean()),
  choice: v.optional(v.string()),
})
const recorded = v.optional(v.object({ passedSteps: count, completed: v.boolean(), score }))
const session = v.pipe(
  v.object({
    startedAt: count,
    seconds: count,
    failedChecks: count,
    pageIndex: count,
    pages: v.array(page),
    recorded,
    unscored: v.optional(v.boolean()),
  }),
  v.check(({ pageIndex, pages }) => pageIndex < pages.length, 'the page does not exist'),
)
const schema = v.object({
  version: v.literal(version),
  id: v.string(),
  title: v.string(),
  label: v.string(),
  path: v.optional(v.string()),
  fingerprint: v.string(),
  savedAt: count,
  /** Nothing is left to continue, so the folder is removed once its lab has stopped. */
  finished: v.boolean(),
  outages: outagesSchema,
  session,
})

type DeepReadonly<T> = { readonly [K in keyof T]: DeepReadonly<T[K]> }
export type AttemptFile = DeepReadonly<Omit<v.InferOutput<typeof schema>, 'version'>>
export type SavedAttempt = AttemptFile & { readonly folder: string }

/** Changes when a saved cluster no longer fits the lesson. Texts and checks may change freely. */
export function fingerprintOf({ spec, assets, intro, steps, finish }: Lesson): string {
  const setups = [intro, ...steps, finish ?? {}].map((page?: Partial<Lesson['intro']>) =>
    page ? [page.background, page.foreground] : null,
  )
  const hash = createHash('sha256').update(JSON.stringify([spec.machines.map(({ name }) => name), setups]))
  if (spec.kubernetesVersion) hash.update(spec.kubernetesVersion)
  for (const { path, content } of assets) hash.update(path).update(content)
  return hash.digest('hex')
}

/** The labs of unfinished lessons, one folder each. A folder whose lab is running, in any process, is left alone. */
export class SavedAttempts {
  readonly #root: string
  readonly #bytesMax: number
  readonly #dropped: string[] = []

  constructor(home: string, bytesMax: number = bytesMaxDefault) {
    this.#root = attemptsFolder(home)
    this.#bytesMax = bytesMax
  }

  newFolder(): string {
    return join(this.#root, `attempt-${randomUUID().slice(0, 8)}`)
  }

  write(folder: string, attempt: AttemptFile): void {
    writePrivate(join(folder, fileName), `${JSON.stringify({ version, ...attempt })}\n`, true)
  }

  /** What can be continued, latest first. Removes the rest, and what is past the limits. */
  list(): { readonly attempts: readonly SavedAttempt[]; readonly warnings: readonly string[] } {
    const warnings: string[] = []
    const found = this.#idleFolders(warnings)
      .flatMap((folder) => {
        try {
          const attempt = read(folder)
          if (attempt && !attempt.finished) return [attempt]
          this.remove(folder)
        } catch (error) {
          warnings.push((error as Error).message)
        }
        return []
      })
      .sort((a, b) => b.savedAt - a.savedAt)
    const kept = new Map<string, SavedAttempt>()
    let bytes = 0
    // Browsing through lessons must not push real work out.
    const [latest, ...older] = found.filter(({ id }, index) => found.findIndex((other) => other.id === id) === index)
    for (const attempt of latest ? [latest, ...older.sort((a, b) => Number(isBrief(a)) - Number(isBrief(b)))] : []) {
      if (kept.size === savedLessonsMax) break
      const size = sizeOf(attempt.folder)
      if (bytes + size > this.#bytesMax) {
        const limit = `${this.#bytesMax / 2 ** 20} MiB`
        this.#dropped.push(
          `The cluster of "${attempt.title}" was not kept: unfinished lessons may use ${limit} in all.`,
        )
        continue
      }
      bytes += size
      kept.set(attempt.folder, attempt)
    }
    for (const { folder } of found) {
      try {
        if (kept.has(folder)) removePathSync(join(folder, recordingFolder))
        else this.remove(folder)
      } catch (error) {
        warnings.push((error as Error).message)
      }
    }
    return { attempts: found.filter(({ folder }) => kept.has(folder)), warnings: [...warnings, ...this.#dropped] }
  }

  /** The folder is removed by the first `list` after its lab has stopped. */
  forget(folder: string): void {
    removePathSync(join(folder, fileName))
  }

  remove(folder: string): void {
    // First the file, so that a crash cannot leave half a lab to continue.
    this.forget(folder)
    removePathSync(folder)
  }

  #idleFolders(warnings: string[]): string[] {
    try {
      return (existsSync(this.#root) ? readdirSync(this.#root) : [])
        .filter((name) => /^attempt-\w+$/.test(name) && lockHolder(this.#root, name) === undefined)
        .map((name) => join(this.#root, name))
    } catch (error) {
      warnings.push(`Unfinished lessons cannot be listed: ${(error as Error).message}`)
      return []
    }
  }
}

/** Undefined if the lesson never became ready, or was forgotten. */
function read(folder: string): SavedAttempt | undefined {
  const path = join(folder, fileName)
  if (!existsSync(path)) return undefined
  let json: { version?: unknown } | null = null
  try {
    json = JSON.parse(readTextFile(path)) as { version?: unknown } | null
    return { ...v.parse(schema, json), folder }
  } catch (cause) {
    const reason =
      Number(json?.version) > version
        ? 'was saved by a newer Orrery; upgrade to continue it'
        : `cannot be read (${(cause as Error).message}); delete that folder`
    throw new Error(`The unfinished lesson in ${folder} ${reason}`, { cause })
  }
}

function isBrief({ session }: SavedAttempt): boolean {
  return session.seconds < briefSeconds && !session.pages.some(({ result }) => result?.passed)
}

/** Without the recording, which a crash leaves behind. */
function sizeOf(folder: string, skipped: string = join(folder, recordingFolder)): number {
  try {
    return readdirSync(folder, { withFileTypes: true }).reduce((sum, entry) => {
      const path = join(folder, entry.name)
      if (path === skipped) return sum
      return sum + (entry.isDirectory() ? sizeOf(path, skipped) : entry.isFile() ? statSync(path).size : 0)
    }, 0)
  } catch {
    // Another process has just removed it.
    return 0
  }
}
