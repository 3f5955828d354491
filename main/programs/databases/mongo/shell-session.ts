import shellSource from './mongosh.mjs?raw'
import { Sandbox, type Engine, type HostCalls, type Turn } from '../../languages/javascript/engine.ts'
import { moduleLoader } from '../../languages/javascript/module-loader.ts'

/** A pending asynchronous call from a script, with its name and arguments. */
export interface Question {
  readonly name: string
  readonly values: readonly unknown[]
}

export interface ShellOptions {
  readonly engine: Engine
  /** Host functions that return synchronously. */
  readonly calls: HostCalls
  /** Names of the asynchronous host functions. To the script they appear synchronous. */
  readonly slow: readonly string[]
  readonly answer: (question: Question) => Promise<unknown>
  readonly print: (descriptor: number, text: string | Uint8Array) => void
  readonly work: (cpuMs: number) => Promise<void> | undefined
}

interface Answer {
  readonly value?: unknown
  readonly error?: object
}

/**
 * Runs one shell's statements, in which server calls appear synchronous. The engine cannot suspend a script, so a
 * script that makes a slow call is aborted and rerun from the start with the recorded results. The rerun is
 * deterministic, because the result of every call is recorded.
 */
export class ShellSession {
  readonly #options: ShellOptions
  readonly #answers: Answer[] = []
  readonly #done: string[] = []
  #sandbox: Sandbox
  #at = 0
  #question: Question | undefined
  #printed = 0
  #printing = 0

  constructor(options: ShellOptions) {
    this.#options = options
    this.#sandbox = this.#begin()
  }

  async run(source: string): Promise<Turn> {
    const start = { at: this.#at, printing: this.#printing }
    for (;;) {
      const turn = this.#sandbox.enter('shell', source)
      await this.#options.work(this.#sandbox.takeCpuMs())
      const question = this.#question
      if (!question) {
        this.#done.push(source)
        return turn
      }
      this.#answers.push({ value: await this.#options.answer(question) })
      if (changesNothing(source)) {
        this.#question = undefined
        this.#at = start.at
        this.#printing = start.printing
        continue
      }
      this.#sandbox.dispose()
      this.#options.engine.process.charge(0, 10)
      this.#sandbox = this.#begin()
      for (const each of this.#done) this.#sandbox.enter('shell', each)
    }
  }

  get databaseName(): string {
    const turn = this.#sandbox.enter('databaseName')
    return turn.type === 'done' ? String(turn.value) : ''
  }

  stop(): void {
    this.#sandbox.stop()
  }

  dispose(): void {
    this.#sandbox.dispose()
  }

  #begin(): Sandbox {
    this.#at = 0
    this.#printing = 0
    this.#question = undefined
    const remembered =
      (name: string, act: ((...values: never[]) => unknown) | undefined) =>
      (...values: never[]): unknown => {
        // A script may catch the abort thrown for a pending call and continue. Reject its further calls as well.
        if (this.#question) throw new Error('waiting')
        const known = this.#answers[this.#at++]
        if (known) {
          if (known.error) throw Object.assign(new Error(), known.error)
          return known.value
        }
        if (!act) {
          this.#question = { name, values }
          throw new Error('waiting')
        }
        try {
          const value = act(...values)
          this.#answers.push({ value })
          return value
        } catch (error) {
          this.#answers.push({ error: { ...(error as object), message: (error as Error).message } })
          throw error
        }
      }
    const { calls, slow, engine, print } = this.#options
    const now = remembered('now', () => engine.process.clock.now())
    const modules = moduleLoader(engine.process)
    return new Sandbox(engine, {
      calls: {
        ...Object.fromEntries(
          [...Object.entries(calls), ...slow.map((name) => [name, undefined] as const)].map(([name, act]) => [
            name,
            remembered(name, act),
          ]),
        ),
        // A rerun finds its modules loaded, so these calls have no place among the recorded ones.
        ...modules.calls,
        now: () => (this.#question ? 0 : (now() as number)),
        print: (descriptor: number, text: string | Uint8Array) => {
          if (this.#question || this.#printing++ < this.#printed) return
          this.#printed++
          print(descriptor, text)
        },
      },
      imports: modules.imports,
      addition: shellSource,
    })
  }
}

/**
 * Whether a statement can be rerun in the same sandbox: it assigns and declares nothing, so its only effects are host
 * calls, whose results are recorded.
 */
function changesNothing(source: string): boolean {
  return !/=|\+\+|--|\b(?:function|class|use|it|delete)\b/.test(source)
}
