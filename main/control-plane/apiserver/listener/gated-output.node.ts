import type { StreamFrame } from '../../../api/contracts/kubelet-streams.ts'
import type { HttpResponse } from '../../../kernel/http.ts'
import { notifying, type OutputGate } from '../../../kernel/output-gate.ts'
import type { EdgeOutput } from './output.node.ts'

/** An exec or attach session, whose output is a command's. */
export interface GatedSession {
  readonly gate: OutputGate
  readonly tty: boolean
}

/** HTTP has no way to say that a request is waiting, so it fails instead. kubectl prints the warning in any case. */
export function storageFailure(message: string): HttpResponse {
  const text = `the lab is ${message}`
  return {
    status: 507,
    headers: {
      'content-type': 'application/json',
      warning: `299 - ${JSON.stringify(text.replace(/[^ -~]/g, '?'))}`,
    },
    body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message: text, code: 507 },
  }
}

/** Delays a response until the state that it reflects is durable. */
export class GatedOutput implements EdgeOutput {
  readonly #output: EdgeOutput
  readonly #gate: OutputGate
  readonly #streamGate: (send: () => void) => void
  #state: 'new' | 'open' | 'failed' = 'new'
  /** A session's notice that came before its stream was open. */
  #notice: StreamFrame | undefined

  constructor(output: EdgeOutput, gate: OutputGate, session?: GatedSession) {
    this.#output = output
    this.#gate = gate
    this.#streamGate = session ? notifying(session.gate, (message) => this.#notify(message, session.tty)) : gate
  }

  get backlogBytes(): number {
    return this.#output.backlogBytes
  }

  respond(response: HttpResponse, taken?: () => void): void {
    this.#gate(
      this.#unlessFailed(() => this.#output.respond(response, taken)),
      (message) => this.#fail(message, taken),
    )
  }

  open(response: HttpResponse): void {
    const open = (): void => {
      this.#state = 'open'
      this.#output.open(response)
      if (this.#notice) this.#output.send(this.#notice)
    }
    this.#gate(this.#unlessFailed(open), (message) => this.#fail(message))
  }

  send(data: unknown): void {
    this.#streamGate(this.#unlessFailed(() => this.#output.send(data)))
  }

  end(): void {
    this.#streamGate(this.#unlessFailed(() => this.#output.end()))
  }

  onData(handler: (data: unknown) => void): void {
    this.#output.onData?.(handler)
  }

  #unlessFailed(send: () => void): () => void {
    return () => void (this.#state !== 'failed' && send())
  }

  #fail(message: string, taken?: () => void): void {
    this.#state = 'failed'
    this.#output.respond(storageFailure(`${message}; this request may still take effect`), taken)
  }

  #notify(message: string, tty: boolean): void {
    const text = tty ? `\r\norrery: ${message}\r\n` : `orrery: ${message}\n`
    const frame: StreamFrame = { channel: tty ? 'stdout' : 'stderr', bytes: Buffer.from(text) }
    if (this.#state === 'open') this.#output.send(frame)
    else this.#notice = frame
  }
}
