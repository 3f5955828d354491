import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import type { Course, LessonCalls, LessonState } from '../../../preload/contract/lessons.ts'
import type { CurrentLab } from '../current-lab.ts'
import type { Lab } from '../lab.ts'
import { LabUsageError } from '../usage-error.ts'
import { builtInIds, builtInLesson } from './catalogue.ts'
import { readCourse } from './course.ts'
import { drill } from './drill.ts'
import { consoleOf, lessonLab, runnerOf } from './lesson-lab.ts'
import type { Lesson } from './lesson.ts'
import { loadLesson } from './load.ts'
import { ProgressFile } from './progress-file.ts'
import { LessonSession } from './session.ts'
import { listLessons } from './summaries.ts'

interface Attempt {
  readonly session: LessonSession
  readonly load: () => Lesson
}

/** Runs each lesson in an ephemeral lab, shown in front of the user's. */
export class LessonController {
  readonly #current: CurrentLab<Lab>
  readonly #onChange: () => void
  readonly #progress: ProgressFile
  readonly #attempts = new WeakMap<Lab, Attempt>()

  constructor(current: CurrentLab<Lab>, onChange: () => void) {
    this.#current = current
    this.#onChange = onChange
    this.#progress = new ProgressFile(join(current.lab.options.home, 'lesson-progress.json'))
    current.onChange(onChange)
  }

  get session(): LessonSession | undefined {
    return this.#attempts.get(this.#current.lab)?.session
  }

  get state(): LessonState | undefined {
    return this.session?.state
  }

  list(): LessonCalls['lesson.list']['result'] {
    return listLessons(this.#progress)
  }

  openBuiltIn(id: string): Promise<void> {
    if (!builtInIds().includes(id)) throw new LabUsageError(`there is no lesson ${JSON.stringify(id)}`)
    return this.open(() => builtInLesson(id))
  }

  openFolder(typed: string): Promise<void> {
    const path = folderPath(typed)
    return this.open(() => loadLesson(path))
  }

  course(typed: string): Course | null {
    let attempts: ReturnType<ProgressFile['read']>['lessons'] = {}
    try {
      attempts = this.#progress.read().lessons
    } catch {
      // The list of lessons warns of an unreadable progress file.
    }
    return readCourse(folderPath(typed), (id) => attempts[id]?.completed ?? false) ?? null
  }

  picture(source: string): string {
    return this.#attempt().session.picture(String(source))
  }

  /** The URL on this computer of a port of the lesson's first, second, … node. */
  async trafficUrl(host: number, port: number): Promise<string> {
    const machine = this.#attempt().session.lesson.spec.machines[host - 1]?.name
    if (!machine) throw new LabUsageError(`this lesson has no node number ${host}`)
    if (!Number.isInteger(port) || port < 1 || port > 65_535)
      throw new LabUsageError('the port must be from 1 to 65535')
    return `http://127.0.0.1:${await consoleOf(this.#current.lab).call('console.publish', { machine, port })}`
  }

  openDrill(seed: number): Promise<void> {
    return this.open(() => drill(seed))
  }

  /** `load` runs again at each restart. If it throws, nothing changes. */
  open(load: () => Lesson): Promise<void> {
    return this.#current.exclusive(async ({ options }) => {
      const lesson = load()
      const lab = lessonLab(lesson, options)
      const session = new LessonSession(lesson, runnerOf(lab), {
        onChange: this.#onChange,
        onProgress: (progress) => this.#progress.record(lesson.id, progress),
      })
      this.#attempts.set(lab, { session, load })
      const replaced = this.#current.showTemporary(lab)
      void session.start(this.#current.ready())
      await replaced
    })
  }

  restart(): Promise<void> {
    return this.open(this.#attempt().load)
  }

  close(): Promise<void> {
    return this.#current.exclusive(() => this.#current.closeTemporary())
  }

  goTo(pageIndex: number): Promise<void> {
    return this.#attempt().session.goTo(pageIndex)
  }

  check(live: boolean): Promise<void> {
    return this.#attempt().session.check(!live)
  }

  skipTime(seconds: number): Promise<void> {
    if (!(seconds >= 1 && seconds <= 600)) throw new LabUsageError('seconds must be between 1 and 600')
    return this.#attempt().session.runner.skip(seconds)
  }

  #attempt(): Attempt {
    const attempt = this.#attempts.get(this.#current.lab)
    if (!attempt) throw new LabUsageError('no lesson is open')
    return attempt
  }
}

function folderPath(typed: string): string {
  if (typeof typed !== 'string' || !typed.trim()) throw new LabUsageError('enter the path of a lesson folder')
  // Windows' "Copy as path" adds quotes.
  const path = typed
    .trim()
    .replace(/^"(.*)"$/, '$1')
    .replace(/^~(?=[\\/])/, homedir)
    .replace(/[\\/](index|structure)\.json$/, '')
  return resolve(path)
}
