import type {
  AssistantLogEntry,
  AssistantState,
  WindowPlace,
  WindowReply,
  WindowRequest,
} from '../../../preload/contract/assistant.ts'

const logMax = 100
const windowLimitMs = 10_000

type WindowListener = (event: { readonly id: number; readonly request: WindowRequest }) => void

/** What passes between assistants and the windows: who is connected, what they asked, and requests to a window. */
export class AssistantActivity {
  readonly #listeners = new Set<(state: AssistantState) => void>()
  readonly #windows = new Set<WindowListener>()
  readonly #replies = new Map<number, (reply: WindowReply) => void>()
  #state: AssistantState = { clients: [], log: [] }
  #nextId = 1

  get hasWindow(): boolean {
    return this.#windows.size > 0
  }

  listen(emit: (state: AssistantState) => void): () => void {
    emit(this.#state)
    this.#listeners.add(emit)
    return () => this.#listeners.delete(emit)
  }

  /** Returns how to disconnect. */
  connect(client: string): () => void {
    this.#update({ clients: [...this.#state.clients, client] })
    return () => this.#update({ clients: this.#state.clients.toSpliced(this.#state.clients.indexOf(client), 1) })
  }

  /** Logs a call, and returns how to log its end. */
  begin(title: string, detail: string): (error?: string) => void {
    const entry: AssistantLogEntry = { id: this.#nextId++, time: Date.now(), title, detail, state: 'running' }
    this.#update({ log: [entry, ...this.#state.log].slice(0, logMax) })
    return (error) => {
      const ended: AssistantLogEntry = { ...entry, state: error === undefined ? 'answered' : 'failed', error }
      this.#update({ log: this.#state.log.map((each) => (each === entry ? ended : each)) })
    }
  }

  addWindow(emit: WindowListener): () => void {
    this.#windows.add(emit)
    return () => this.#windows.delete(emit)
  }

  askWindow(request: WindowRequest, signal: AbortSignal): Promise<WindowPlace> {
    if (signal.aborted) return Promise.reject(new Error(String(signal.reason)))
    const id = this.#nextId++
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.reply(id, { error: 'The window did not answer.' }), windowLimitMs)
      this.#replies.set(id, (reply) => {
        clearTimeout(timer)
        this.#replies.delete(id)
        if ('error' in reply) reject(new Error(reply.error))
        else resolve(reply)
      })
      Array.from(this.#windows).at(-1)?.({ id, request })
    })
  }

  reply(id: number, reply: WindowReply): void {
    this.#replies.get(id)?.(reply)
  }

  #update(change: Partial<AssistantState>): void {
    this.#state = { ...this.#state, ...change }
    for (const emit of this.#listeners) emit(this.#state)
  }
}
