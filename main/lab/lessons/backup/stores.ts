import { join, sep } from 'node:path'
import { canonicalJson } from '../../../api/machinery/hash.ts'
import type { WayBack } from '../../lifecycle/way-back.ts'
import { writePrivate } from '../../store/lab-file.ts'
import { Trash } from '../../store/trash.ts'
import { CardProgressFile, emptyCardProgress } from '../cards/progress-file.ts'
import { ExamStore } from '../exam/store.ts'
import { emptyProgress, ProgressFile } from '../progress/progress-file.ts'
import { backupText, builtInPathId, readBackup, type Backup } from './format.ts'
import { mergeCards, mergeLesson, mergeLessons } from './merge.ts'

/** Stands for the home folder, so that an exercise keeps its progress on another computer. */
const homePrefix = 'home:'
/** In an entry of Recently deleted. */
const keptFile = 'reset.orrery-progress'

/** The stores that hold a learner's progress, as one. */
export class ProgressStores {
  readonly #root: string
  readonly #lessons: ProgressFile
  readonly #cards: CardProgressFile
  readonly #exams: ExamStore

  constructor(home: string) {
    this.#root = join(home, sep)
    this.#lessons = new ProgressFile(join(home, 'lesson-progress.json'))
    this.#cards = new CardProgressFile(home)
    this.#exams = new ExamStore(home)
  }

  /** One unreadable store must not keep the others from being saved. */
  collect(): { backup: Backup; warnings: string[] } {
    const listed = this.#exams.list()
    const warnings = [...listed.warnings]
    const readOr = <T>(store: { read(): T }, empty: T): T => {
      try {
        return store.read()
      } catch (error) {
        warnings.push((error as Error).message)
        return empty
      }
    }
    const { path, goal, migratedAt, lessons } = readOr(this.#lessons, emptyProgress())
    const { cards, commands } = readOr(this.#cards, emptyCardProgress())
    const results = listed.results.map(({ id }) => this.#exams.result(id))
    const backup = {
      path: path && builtInPathId.test(path) ? path : undefined,
      ...{ goal, migratedAt, cards, commands },
      lessons: renamed(lessons, this.#root, (rest) => homePrefix + rest.replaceAll(sep, '/')),
      exams: Object.fromEntries(results.map(({ id, ...result }) => [id, result])),
    }
    return { backup, warnings }
  }

  /** Returns whether anything was new. Each write is atomic and only adds, so a repeat completes a killed restore. */
  restore(backup: Backup): boolean {
    const stored = (): string => canonicalJson([this.#lessons.read(), this.#cards.read()])
    // Throws for an unreadable store, before any is written.
    const before = stored()
    const lessons = renamed(backup.lessons, homePrefix, (rest) => this.#root + rest.replaceAll('/', sep))
    this.#lessons.change((own) => {
      Object.assign(own, mergeLessons(own, { ...backup, lessons }))
      own.path ??= backup.path
    })
    try {
      this.#cards.change((own) => void Object.assign(own, mergeCards(own, backup)))
      const added = Object.entries(backup.exams).filter(([id, result]) => this.#exams.addResult(id, result))
      return added.length > 0 || stored() !== before
    } catch (cause) {
      const advice = 'Part of the file was restored, and nothing was lost. Restore it again for the rest.'
      throw new Error(`${(cause as Error).message}. ${advice}`, { cause })
    }
  }

  /** Keeps a progress file in Recently deleted. */
  async reset(): Promise<void> {
    const text = backupText(this.collect().backup)
    const label = { kind: 'progress', title: 'Your progress before its reset' }
    await new Trash(this.#root).build(label, (folder) => writePrivate(join(folder, keptFile), text))
    await this.#exams.removeResults()
    this.#lessons.reset()
    this.#cards.reset()
  }
}

/** Adds the progress to what the learner has earned since its reset. */
export const bringBackProgress: WayBack = ({ home, content }) => {
  new ProgressStores(home).restore(readBackup(join(content, keptFile)))
  return { message: 'your progress is back' }
}

function renamed(lessons: Backup['lessons'], prefix: string, rename: (rest: string) => string): Backup['lessons'] {
  const entries = new Map<string, Backup['lessons'][string]>()
  for (const [id, entry] of Object.entries(lessons)) {
    const newId = id.startsWith(prefix) ? rename(id.slice(prefix.length)) : id
    entries.set(newId, mergeLesson(entries.get(newId) ?? entry, entry))
  }
  return Object.fromEntries(entries)
}
