import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { endlessMessage, type Callback, type Sandbox, type Turn } from './engine.ts'

/** A call of a callback. Without values, it only closes the handle. */
type Event = [callback: number, values: readonly unknown[] | null, closes: boolean]

/** What `lib/internal/loop.cjs` reports after a turn. */
type LoopState = 'busy' | 'waiting' | 'idle'

type Serving = ProcessContext['stack']['network']['calls']['serving']

/** The event loop of one run of node. It runs turns until the script exits, and the process pays for each. */
export class EventLoop {
  sandbox!: Sandbox
  readonly ended: Promise<number>
  readonly #context: ProcessContext
  readonly #onBroken: (text: string) => void
  /** Each event has the request that it serves, so that the calls which follow from it are that request's hops. */
  readonly #queue: { readonly event: Event; readonly serving: Serving }[] = []
  #end!: (code: number) => void
  #state: LoopState = 'waiting'
  #isOver = false
  /** Settles when the turns that were asked for have run. */
  #busy: Promise<unknown> = Promise.resolve()
  #isScheduled = false
  /** The pending output write. The next turn waits for it, so a full pipe applies backpressure. */
  #written: Promise<void> | undefined

  /** `onBroken` gets an error that the script itself could not report. */
  constructor(context: ProcessContext, onBroken: (text: string) => void) {
    this.#context = context
    this.#onBroken = onBroken
    this.ended = new Promise((resolve) => (this.#end = resolve))
  }

  readonly callback = (id: number): Callback<unknown[]> => {
    let isOpen = true
    const send = (values: Event[1], closes: boolean): void => {
      if (!isOpen || this.#isOver) return
      isOpen = !closes
      this.#queue.push({ event: [id, values, closes], serving: this.#context.stack.network.calls.serving })
      this.#schedule()
    }
    return {
      call: (...values) => send(values, false),
      last: (...values) => send(values, true),
      close: () => send(null, true),
    }
  }

  readonly print = (descriptor: number, data: string | Uint8Array): void => {
    this.#written = this.#context.write(descriptor, data).catch((error: unknown) => {
      if (!this.#isOver) this.#onBroken(String(error))
    })
  }

  readonly exit = (code: number): void => {
    if (this.#isOver) return
    this.#isOver = true
    this.sandbox.stop()
    void this.#busy.then(() => this.#written).then(() => this.#end(code))
  }

  /** Runs an entry point as a turn, after those that came before. Resolves when it has been paid for. */
  run(name: string, values: readonly unknown[], onEndless = () => this.#spin()): Promise<unknown> {
    return this.#later(() => this.#take(this.sandbox.enter(name, ...values), onEndless))
  }

  #later(act: () => void): Promise<unknown> {
    const { calls } = this.#context.stack.network
    const { serving } = calls
    return (this.#busy = this.#busy.then(async () => {
      await this.#written
      if (this.#isOver || this.#context.ended) return
      calls.serving = serving
      act()
      await this.#context.work(this.sandbox.takeCpuMs())
    }))
  }

  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    void this.#later(() => {
      this.#isScheduled = false
      const [first] = this.#queue
      if (first) this.#context.stack.network.calls.serving = first.serving
      const other = this.#queue.findIndex(({ event, serving }) => event[1] && serving !== first?.serving)
      const events = this.#queue.splice(0, other < 0 ? Infinity : other).map(({ event }) => event)
      const isEnding = !first && this.#state === 'idle'
      this.#take(this.sandbox.enter(isEnding ? 'end' : 'turn', events), () => this.#spin())
    })
  }

  #take(turn: Turn, onEndless: () => void): void {
    if (this.#isOver || this.#context.ended) return
    if (turn.type === 'thrown') return this.#onBroken(turn.text)
    if (turn.type === 'endless') onEndless()
    else this.#state = turn.value as LoopState
    if (this.#state !== 'waiting' || this.#queue.length > 0) this.#schedule()
  }

  /** A real process would go on computing, and answer nothing. */
  #spin(): void {
    const { causes, facts } = this.#context
    if (facts?.anyPortExcept && causes?.run.hasLoadedPackage && !causes.run.hasListened) {
      // A downloaded application is too large to start, and its exit lets a placeholder take over.
      this.#context.notSimulated('a Node application that computes this long at its start', 'it exits', { fatal: true })
      return this.exit(1)
    }
    this.#isOver = true
    this.print(2, `node: ${endlessMessage}; it now only uses CPU\n`)
    this.#context.load(1000)
  }
}
