import { createHash, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import * as v from 'valibot'
import { savedLessonsMax } from '../../../../preload/contract/study.ts'
import type { TrashEntry } from '../../../../preload/contract/trash.ts'
import { recordingFolder } from '../../../cluster-thread/storage-layout.ts'
import { removePathSync } from '../../../kernel/busy-files.node.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { readTextFile } from '../../host/read-text-file.ts'
import { bytesIn, movePathSync, privateFolders } from '../../store/folders.ts'
import { writePrivate } from '../../store/lab-file.ts'
import { lockHolder, lockLab } from '../../store/lock.ts'
import type { TrashLabel } from '../../store/trash-entry.ts'
import { Trash } from '../../store/trash.ts'
import type { Lesson } from '../format/lesson.ts'
import { proseSchema } from '../runner/prose-schema.ts'
import { outagesSchema } from '../runner/restore.ts'
import { attemptsFolder } from './saved-folders.ts'

const version = 1
const fileName = 'attempt.json'
/** Says why Continue no longer opens this attempt. Once its lab has stopped, it moves to Recently deleted. */
const retiredFile = 'retired'
/** Names the lesson from the start, while `attempt.json` appears only after its setup. */
const openedFile = 'lesson-id'
export const bytesMaxDefault = 2 ** 30
/** An attempt with less time than this and no step passed was only a look at the lesson. */
const briefSeconds = 60

/** What follows the lesson and its page in the title of an entry. */
const retirements = {
  restarted: ', before its restart',
  'went-back': ', before you went back',
  'started-over': ', before the step started over',
  'other-side': ', on the other side of its branch',
  completed: ', completed',
  deleted: '',
} as const
export type Retirement = keyof typeof retirements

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
          marked: v.optional(proseSchema),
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
  /** Nothing is left to continue, so the folder moves to Recently deleted once its lab has stopped. */
  finished: v.boolean(),
  outages: outagesSchema,
  session,
})

type DeepReadonly<T> = T extends Prose ? T : { readonly [K in keyof T]: DeepReadonly<T[K]> }
export type AttemptFile = DeepReadonly<Omit<v.InferOutput<typeof schema>, 'version'>>
export type SavedAttempt = AttemptFile & { readonly folder: string }

const trashLabel = ({ title, label }: AttemptFile, retirement: Retirement): TrashLabel => ({
  kind: 'lesson',
  title: `Lesson "${title}" at ${label}${retirements[retirement]}`,
})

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

/**
 * The labs of unfinished lessons, one folder each. A folder whose lab is running, in any process, is left alone. Every
 * attempt that leaves goes to Recently deleted.
 */
export class SavedAttempts {
  readonly #root: string
  readonly #trash: Trash
  readonly #bytesMax: number
  readonly #notices: string[] = []

  constructor(home: string, bytesMax: number = bytesMaxDefault) {
    this.#root = attemptsFolder(home)
    this.#trash = new Trash(home)
    this.#bytesMax = bytesMax
  }

  newFolder(): string {
    return join(this.#root, `attempt-${randomUUID().slice(0, 8)}`)
  }

  write(folder: string, attempt: AttemptFile): void {
    writePrivate(join(folder, fileName), `${JSON.stringify({ version, ...attempt })}\n`, true)
  }

  /** What can be continued, latest first. Moves what is past the limits to Recently deleted, with a notice. */
  list(): { readonly attempts: readonly SavedAttempt[]; readonly warnings: readonly string[] } {
    const warnings: string[] = []
    const found = this.sweep(warnings)
    const pushedOut = this.#pastLimits(found)
    for (const attempt of found) {
      const reason = pushedOut.get(attempt)
      try {
        if (!reason) removePathSync(join(attempt.folder, recordingFolder))
        else if (this.discard(attempt))
          this.#notices.push(`Your attempt at "${attempt.title}" was moved to Recently deleted, because ${reason}.`)
      } catch (error) {
        warnings.push((error as Error).message)
      }
    }
    return { attempts: found.filter((attempt) => !pushedOut.has(attempt)), warnings }
  }

  /** Moves retired and finished attempts to Recently deleted. Returns the others that are not running, latest first. */
  sweep(warnings: string[] = []): SavedAttempt[] {
    const kept: SavedAttempt[] = []
    const otherSides: SavedAttempt[] = []
    const orWarn = (work: () => unknown): void => {
      try {
        work()
      } catch (error) {
        warnings.push((error as Error).message)
      }
    }
    for (const folder of this.#folders(warnings).filter((each) => !this.#isRunning(each)))
      orWarn(() => {
        const attempt = readAttempt(folder)
        const retirement = retirementOf(folder) ?? (attempt?.finished ? 'completed' : undefined)
        if (!attempt) this.remove(folder)
        else if (!retirement) kept.push(attempt)
        else if (retirement === 'other-side') otherSides.push(attempt)
        else this.discard(attempt, retirement)
      })
    // Undo brings back the newest entry first, so it ends on the side of a branch that was shown.
    for (const attempt of otherSides) orWarn(() => this.discard(attempt, 'other-side'))
    return kept.sort((a, b) => b.savedAt - a.savedAt)
  }

  /** Returns what the user has not been told yet about attempts that made room. */
  takeNotices(): string[] {
    return this.#notices.splice(0)
  }

  markOpened(folder: string, id: string): void {
    try {
      mkdirSync(folder, privateFolders)
      writePrivate(join(folder, openedFile), id)
    } catch {
      // The lesson's first save reports a folder that cannot be written.
    }
  }

  /** The folders of a lesson's labs that are open, in any process. */
  openFolders(id: string): string[] {
    return this.#folders([]).filter((folder) => {
      const path = join(folder, openedFile)
      return this.#isRunning(folder) && existsSync(path) && readTextFile(path) === id
    })
  }

  /** Continue no longer opens this attempt. The first `sweep` after its lab has stopped moves it to Recently deleted. */
  retire(folder: string, retirement: Retirement): void {
    if (existsSync(join(folder, fileName))) writePrivate(join(folder, retiredFile), retirement, true)
  }

  /** Undoes `retire`, for a lab that still runs. */
  reinstate(folder: string): void {
    removePathSync(join(folder, retiredFile))
  }

  /** Moves a stopped attempt to Recently deleted. Undefined if another process was faster. */
  discard({ folder, ...attempt }: SavedAttempt, retirement: Retirement = 'deleted'): TrashEntry | undefined {
    if (this.#isRunning(folder)) return undefined
    const release = lockLab(this.#root, basename(folder))
    try {
      if (!existsSync(folder)) return undefined
      removePathSync(join(folder, recordingFolder))
      return this.#trash.put(folder, trashLabel(attempt, retirement))
    } finally {
      release()
    }
  }

  /** Copies a running attempt to Recently deleted. `writeLab` writes its lab and its lesson into an empty folder. */
  async keepCopy(running: string, retirement: Retirement, writeLab: (folder: string) => Promise<void>): Promise<void> {
    const saved = readAttempt(running)
    if (!saved) return
    const { folder: _, ...attempt } = saved
    await this.#trash.build(trashLabel(attempt, retirement), async (folder) => {
      await writeLab(folder)
      this.write(folder, attempt)
    })
  }

  /** Moves in an attempt from Recently deleted, as the latest. Returns the entry of the attempt that it replaces. */
  adopt({ folder, ...attempt }: SavedAttempt): TrashEntry | undefined {
    // Oldest first, so that the one that Continue would have opened is the newest entry.
    const present = this.sweep().filter(({ id }) => id === attempt.id)
    const replaced = present.reverse().map((each) => this.discard(each))
    this.reinstate(folder)
    this.write(folder, { ...attempt, savedAt: Date.now(), finished: false })
    mkdirSync(this.#root, privateFolders)
    movePathSync(folder, this.newFolder())
    return replaced.at(-1)
  }

  /** Deletes a folder that never held an attempt. */
  remove(folder: string): void {
    removePathSync(folder)
  }

  /** Gives the reason for each attempt that has to make room. The latest stays whatever its size. */
  #pastLimits(found: readonly SavedAttempt[]): Map<SavedAttempt, string> {
    const reasons = new Map<SavedAttempt, string>()
    for (const attempt of found)
      if (found.find(({ id }) => id === attempt.id) !== attempt) reasons.set(attempt, 'you have a later attempt at it')
    const [latest, ...older] = found.filter((attempt) => !reasons.has(attempt))
    let [count, bytes] = [1, latest ? sizeOf(latest.folder) : 0]
    // Browsing through lessons must not push real work out.
    for (const attempt of older.sort((a, b) => Number(isBrief(a)) - Number(isBrief(b)))) {
      const size = sizeOf(attempt.folder)
      if (count === savedLessonsMax) reasons.set(attempt, `Orrery keeps up to ${savedLessonsMax} unfinished lessons`)
      else if (bytes + size > this.#bytesMax)
        reasons.set(attempt, `unfinished lessons may use ${this.#bytesMax / 2 ** 20} MiB in all`)
      else [count, bytes] = [count + 1, bytes + size]
    }
    return reasons
  }

  #isRunning(folder: string): boolean {
    return lockHolder(this.#root, basename(folder)) !== undefined
  }

  #folders(warnings: string[]): string[] {
    try {
      return (existsSync(this.#root) ? readdirSync(this.#root) : [])
        .filter((name) => /^attempt-\w+$/.test(name))
        .map((name) => join(this.#root, name))
    } catch (error) {
      warnings.push(`Unfinished lessons cannot be listed: ${(error as Error).message}`)
      return []
    }
  }
}

function retirementOf(folder: string): Retirement | undefined {
  const path = join(folder, retiredFile)
  if (!existsSync(path)) return undefined
  const text = readTextFile(path)
  return Object.hasOwn(retirements, text) ? (text as Retirement) : 'deleted'
}

/** Undefined if the lesson never became ready. */
export function readAttempt(folder: string): SavedAttempt | undefined {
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
const sizeOf = (folder: string): number => bytesIn(folder) - bytesIn(join(folder, recordingFolder))
