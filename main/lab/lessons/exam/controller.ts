import type { ExamCalls, ExamOptions, ExamReview } from '../../../../preload/contract/exam.ts'
import type { LessonState } from '../../../../preload/contract/lessons.ts'
import type { CurrentLab } from '../../lifecycle/current-lab.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import type { Lesson } from '../format/lesson.ts'
import { ExamAttempt } from './attempt.ts'
import { currentTask, examPool, hostOf, planExam } from './plan.ts'
import { lessonsOfLostPoints, linkedPoints } from './point-subjects.ts'
import { ExamStore } from './store.ts'

/** Starts, resumes and reviews exams. One is open at a time. */
export class ExamController {
  readonly #current: CurrentLab<Lab>
  readonly #onChange: () => void
  readonly #closeLesson: () => Promise<void>
  readonly #store: ExamStore
  #attempt: ExamAttempt | undefined

  constructor(current: CurrentLab<Lab>, onChange: () => void, closeLesson: () => Promise<void>) {
    this.#current = current
    this.#onChange = onChange
    this.#closeLesson = closeLesson
    this.#store = new ExamStore(current.own.options.home)
    this.#store.removeLeftovers().catch(() => {})
  }

  /** The exam that the window shows, which may have finished. */
  get shown(): ExamAttempt | undefined {
    return this.#attempt?.session && this.#attempt
  }

  get isRunning(): boolean {
    return this.#attempt?.isRunning ?? false
  }

  /** The exam as clients of `lesson.state` see it. */
  get lessonState(): LessonState | undefined {
    const session = this.#attempt?.session
    if (!session) return undefined
    const { title, phase, error, question: text, tasks, taskNumber } = session
    return {
      id: 'exam',
      title,
      phase: phase === 'failed' ? phase : phase === 'preparing' ? 'starting' : 'ready',
      error,
      pageIndex: 0,
      pageCount: 1,
      page: { label: `Task ${taskNumber} of ${tasks.length}`, text, hints: [], check: 'none' },
      exam: this.#attempt!.shortState,
      completed: false,
    }
  }

  running(): ExamAttempt {
    if (this.#attempt?.isRunning) return this.#attempt
    throw new LabUsageError(this.shown ? 'the exam has ended' : 'no exam is open')
  }

  /** Earlier results name tasks and their checks, so a running exam hides them. */
  list(): ExamCalls['exam.list']['result'] {
    return { ...this.#store.list(), ...(this.isRunning && { results: [] }) }
  }

  review(id: string): ExamReview {
    this.refuseDuringExam()
    const result = this.#store.result(id)
    const tasks = result.tasks.map((task) => ({
      ...task,
      checks: linkedPoints(task, result.level),
      lessons: lessonsOfLostPoints(task, result.level),
    }))
    return { ...result, tasks }
  }

  start(options: ExamOptions): Promise<void> {
    this.refuseDuringExam()
    return this.resume(this.#store.create(planExam(options, examPool(), this.#store.seen())))
  }

  async resume(id: string): Promise<void> {
    this.refuseDuringExam()
    const attempt = new ExamAttempt(id, { current: this.#current, store: this.#store, onChange: this.#onChange })
    this.#attempt = attempt
    // Showing the exam reports the same failures.
    await this.#closeLesson().catch(() => {})
    await attempt.start()
  }

  discard(id: string): void {
    this.#store.discard(id)
  }

  async close(): Promise<void> {
    const attempt = this.#attempt
    if (attempt) await this.#current.exclusive(() => this.#current.closeHeld(attempt.release))
    this.dismiss()
  }

  /** Stops showing a finished exam. */
  dismiss(): void {
    if (!this.#attempt || this.isRunning) return
    this.#attempt = undefined
    this.#onChange()
  }

  /** A task of a finished exam as a lesson. */
  taskLesson(id: string, number: number): Lesson {
    this.refuseDuringExam()
    const { tasks, level } = this.#store.result(id)
    const task = tasks.find((each) => each.number === number)
    if (!task) throw new LabUsageError(`the task number must be from 1 to ${tasks.length}`)
    const lesson = currentTask(task, level)
    if (!lesson) throw new LabUsageError('this release of Orrery does not have that task')
    const host = hostOf(lesson)
    const where = host === lesson.spec.machines[0]!.name ? '' : `Solve this task on \`${host}\`: \`ssh ${host}\`.\n\n`
    return { ...lesson, kind: 'task', steps: lesson.steps.map((step) => ({ ...step, text: where + step.text })) }
  }

  refuseDuringExam(): void {
    if (this.isRunning) throw new LabUsageError('end the exam first')
  }
}
