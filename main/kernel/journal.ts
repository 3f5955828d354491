import { shortText } from './short-text.ts'

export type LogLevel = 'info' | 'warning' | 'error'

export interface LogLine {
  /** Virtual ms since the Unix epoch. */
  readonly time: number
  readonly level: LogLevel
  /** As in klog: a quoted message and key=value pairs, or plain text. */
  readonly text: string
  /** The process exits because of this error. */
  readonly isFatal?: true
  /** The process that printed the line, if `text` is exactly its output. */
  readonly raw?: { readonly identifier: string; readonly pid: number }
}

/** Lines are truncated to this length, because they may contain untrusted input. */
const lineMax = 16_384
export const linesKept = 2_000

/** The newest log lines of a process, for `journalctl -u`, `kubectl logs` of control-plane pods, and the window. */
export class Journal {
  readonly #now: () => number
  readonly #capacity: number
  #lines: LogLine[] = []
  readonly #listeners = new Set<(line: LogLine) => void>()

  constructor(now: () => number, capacity = linesKept) {
    this.#now = now
    this.#capacity = capacity
  }

  info(text: string, facts?: Readonly<Record<string, unknown>>): void {
    this.#write('info', structured(text, facts))
  }

  warning(text: string, facts?: Readonly<Record<string, unknown>>): void {
    this.#write('warning', structured(text, facts))
  }

  error(text: string, facts?: Readonly<Record<string, unknown>>): void {
    this.#write('error', structured(text, facts))
  }

  /** Only logs. The caller ends the process. */
  fatal(text: string, facts?: Readonly<Record<string, unknown>>): void {
    this.#write('error', structured(text, facts), true)
  }

  /** Like klog's Infof, logs the text without quotes. */
  infof(text: string): void {
    this.#write('info', plain(text))
  }

  warningf(text: string): void {
    this.#write('warning', plain(text))
  }

  fatalf(text: string): void {
    this.#write('error', plain(text), true)
  }

  verbatim(level: LogLevel, text: string, raw: NonNullable<LogLine['raw']>): void {
    this.#add({ time: this.#now(), level, text: shortText(text, lineMax).split('\t').map(plain).join('\t'), raw })
  }

  lines(): readonly LogLine[] {
    return this.#lines
  }

  onLine(listener: (line: LogLine) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #write(level: LogLevel, whole: string, isFatal?: true): void {
    const time = this.#now()
    const text = whole.length > lineMax ? `${shortText(whole, lineMax)}…` : whole
    this.#add(isFatal ? { time, level, text, isFatal } : { time, level, text })
  }

  #add(line: LogLine): void {
    this.#lines.push(line)
    if (this.#lines.length > this.#capacity * 1.25) this.#lines = this.#lines.slice(-this.#capacity)
    for (const listener of this.#listeners) listener(line)
  }
}

/** Control characters are escaped, so that untrusted input cannot forge a line. */
const plain = (text: string): string => text.replace(/\p{Cc}/gu, (character) => JSON.stringify(character).slice(1, -1))

function structured(message: string, facts: Readonly<Record<string, unknown>> | undefined): string {
  let text = JSON.stringify(message)
  for (const key in facts) text += ` ${key}=${quote(facts[key])}`
  return text
}

function quote(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (value instanceof Error) return JSON.stringify(value.message)
  return typeof value === 'string' ? JSON.stringify(value) : (JSON.stringify(value) ?? 'null')
}
