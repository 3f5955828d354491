import { homedir } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import type { ExamOptions } from '../../../preload/contract/exam.ts'
import type { Course, LessonCalls, LessonState } from '../../../preload/contract/lessons.ts'
import type { ConsoleBridge } from '../../cluster/console/console-services.ts'
import type { CurrentLab } from '../current-lab.ts'
import { Lab } from '../lab.ts'
import { LabUsageError } from '../usage-error.ts'
import { builtInIds, builtInLesson } from './catalogue.ts'
import { readCourse } from './course.ts'
import { drill } from './drill.ts'
import { planExam } from './exam-plan.ts'
import { Exam } from './exam.ts'
import type { Lesson } from './lesson.ts'
import { loadLesson } from './load.ts'
import { ProgressFile } from './progress-file.ts'
import { lessonImagePolicy } from './image-policy.ts'
import { LessonRunner } from './runner.ts'
import { LessonSession } from './session.ts'
import { listLessons } from './summaries.ts'

interface Attempt {
  readonly session: LessonSession
  readonly load: () => Lesson
  readonly exam?: Exam
}

/** Runs each lesson in an ephemeral lab, shown in front of the user's. */
export class LessonController {
  readonly #current: CurrentLab<Lab>
  readonly #onChange: () => void
  readonly #progress: ProgressFile
  readonly #attempts = new WeakMap<Lab, Attempt>()
  #lastExam: Exam | undefined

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
    const attempt = this.#attempts.get(this.#current.lab)
    return attempt && { ...attempt.session.state, exam: attempt.exam?.state }
  }

  list(): LessonCalls['lesson.list']['result'] {
    return { ...listLessons(this.#progress), lastExam: this.#lastExam?.state.result }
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

  async startExam(options: ExamOptions): Promise<void> {
    const exam: Exam = new Exam(planExam(options, builtInIds().map(builtInLesson)), {
      open: (lesson) => this.open(() => lesson, exam),
      session: () => (this.#attempts.get(this.#current.lab)?.exam === exam ? this.session : undefined),
      onChange: this.#onChange,
    })
    await exam.start()
    this.#lastExam = exam
  }

  exam(): Exam {
    const exam = this.#attempts.get(this.#current.lab)?.exam
    if (!exam) throw new LabUsageError('no exam is open')
    return exam
  }

  /** `load` runs again at each restart. If it throws, nothing changes. */
  open(load: () => Lesson, exam?: Exam): Promise<void> {
    return this.#current.exclusive(async ({ options: { home, product, host, downloads, unknownImages } }) => {
      if (this.#attempts.get(this.#current.lab)?.exam !== exam) this.#refuseDuringExam()
      const lesson = load()
      const options = { name: 'lesson', ephemeral: true, port: 0, speed: 1, launchedAt: Date.now() }
      const untrustedLesson = isAbsolute(lesson.id)
      const images = { unknownImages: lessonImagePolicy(lesson, unknownImages) }
      const lab = new Lab({ ...options, ...images, spec: lesson.spec, home, product, host, downloads, untrustedLesson })
      const session = new LessonSession(lesson, runnerOf(lab), {
        onChange: this.#onChange,
        onProgress: (progress) => this.#progress.record(lesson.id, progress),
      })
      this.#attempts.set(lab, { session, load, exam })
      const replaced = this.#current.showTemporary(lab)
      void session.start(this.#current.ready())
      await replaced
    })
  }

  restart(): Promise<void> {
    const { exam, load } = this.#attempt()
    return exam ? exam.start() : this.open(load)
  }

  close(): Promise<void> {
    return this.#current.exclusive(() => this.#current.closeTemporary())
  }

  goTo(pageIndex: number): Promise<void> {
    this.#refuseDuringExam()
    return this.#attempt().session.goTo(pageIndex)
  }

  check(live: boolean): Promise<void> {
    return this.#attempt().session.check(!live)
  }

  skipTime(seconds: number): Promise<void> {
    if (!(seconds >= 1 && seconds <= 600)) throw new LabUsageError('seconds must be between 1 and 600')
    return this.#attempt().session.runner.skip(seconds)
  }

  #refuseDuringExam(): void {
    const exam = this.state?.exam
    if (exam && !exam.result) throw new LabUsageError('end the exam first')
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

function consoleOf({ bridge, state }: Lab): ConsoleBridge {
  if (!bridge) throw new Error(`the lesson's lab is ${state.phase}`)
  return bridge as unknown as ConsoleBridge
}

function runnerOf(lab: Lab): LessonRunner {
  return new LessonRunner(async (command) => {
    if (command.fast) await lab.bridge?.call('time.resume', null)
    return consoleOf(lab).call('console.run', command)
  })
}
