import type { LessonPage, LessonState } from '../../../preload/contract/lessons.ts'
import { LabUsageError } from '../usage-error.ts'
import type { Lesson, Step } from './lesson.ts'
import { readPicture } from './pictures.ts'
import type { LessonProgress } from './progress-file.ts'
import type { LessonRunner } from './runner.ts'

interface SessionPage extends Step {
  readonly label: string
  result?: LessonPage['result']
  setup?: LessonPage['setup']
  checking?: Promise<void>
}

export interface SessionListener {
  onChange(): void
  /** What it throws is shown to the user. */
  onProgress(progress: LessonProgress): void
}

/** One attempt at a lesson: the current page, and what has been set up and passed. */
export class LessonSession {
  readonly lesson: Lesson
  readonly runner: LessonRunner
  readonly #listener: SessionListener
  readonly #pages: readonly SessionPage[]
  #index = 0
  #phase: LessonState['phase'] = 'starting'
  #error: string | undefined

  constructor(lesson: Lesson, runner: LessonRunner, listener: SessionListener) {
    this.lesson = lesson
    this.runner = runner
    this.#listener = listener
    const { intro, steps, finish = { text: '' } } = lesson
    this.#pages = [
      ...(intro ? [{ ...intro, label: 'Introduction' }] : []),
      ...steps.map((step, index) => ({ ...step, label: `Step ${index + 1} of ${steps.length}` })),
      { ...finish, label: 'Summary' },
    ]
  }

  get state(): LessonState {
    const { id, kind } = this.lesson
    const { label, title, text, hints = [], solution, view, result, setup, verify, live } = this.#pages[this.#index]!
    const check = !verify ? 'none' : (live ?? kind !== undefined) ? 'live' : 'manual'
    return {
      id,
      kind,
      title: this.lesson.title,
      phase: this.#phase,
      error: this.#error,
      notes: this.lesson.notes,
      pageIndex: this.#index,
      pageCount: this.#pages.length,
      page: { label, title, text, hints, solution, view, result, setup, check },
      completed: this.#progress().completed,
    }
  }

  /** A picture of the open page, as a `data:` URL. */
  picture(source: string): string {
    const { folder } = this.lesson
    if (!folder) throw new LabUsageError('this lesson has no folder')
    return readPicture(folder, this.#pages[this.#index]!.file ?? '', source)
  }

  /** Reports a failure through `state`. */
  start(clusterReady: Promise<unknown>): Promise<void> {
    return this.#prepare(async () => {
      await clusterReady
      await this.runner.install(this.lesson)
      const { intro } = this.lesson
      // An intro that only sets up has nothing to show.
      if (intro && !intro.text.trim() && !(await this.#setUp()).error) this.#index++
    })
  }

  async goTo(index: number): Promise<void> {
    this.#checkReady()
    if (!Number.isInteger(index) || !this.#pages[index] || (index > 0 && !this.#pages[index - 1]!.setup)) {
      throw new LabUsageError('pages open in order')
    }
    this.#index = index
    this.#phase = 'preparing'
    await this.#prepare(() => this.#listener.onChange())
  }

  async check(fast: boolean): Promise<void> {
    this.#checkReady()
    const page = this.#pages[this.#index]!
    if (!page.verify || page.result?.passed) return
    page.checking ??= this.runner
      .verify(page.verify, fast)
      .then((result) => {
        // The next page's setup may have changed what the script saw.
        if (page !== this.#pages[this.#index]) return
        page.result = result
        if (result.passed) this.#save()
        this.#listener.onChange()
      })
      .finally(() => (page.checking = undefined))
    await page.checking
  }

  #checkReady(): void {
    if (this.#phase !== 'ready') throw new LabUsageError('the lesson is not ready')
  }

  async #setUp(): Promise<NonNullable<LessonPage['setup']>> {
    const page = this.#pages[this.#index]!
    return (page.setup ??= await this.runner.setUp(page))
  }

  async #prepare(first: () => Promise<void> | void): Promise<void> {
    try {
      await first()
      await this.#setUp()
      this.#phase = 'ready'
      if (this.#progress().completed) this.#save()
    } catch (error) {
      this.#phase = 'failed'
      this.#error = (error as Error).message
    }
    this.#listener.onChange()
  }

  #progress(): LessonProgress {
    const checked = this.#pages.filter(({ verify }) => verify)
    const passedSteps = checked.filter(({ result }) => result?.passed).length
    const completed = checked.length > 0 ? passedSteps === checked.length : this.#pages.at(-1)!.setup !== undefined
    return { passedSteps, completed }
  }

  #save(): void {
    try {
      this.#listener.onProgress(this.#progress())
      this.#error = undefined
    } catch (error) {
      this.#error = `Progress was not saved: ${(error as Error).message}`
    }
  }
}
