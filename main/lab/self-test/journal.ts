import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export type JournalEntry =
  /** What the running check does next, so that a crash or a hang can be placed. */
  { readonly type: 'step'; readonly text: string } | { readonly type: 'passed' | 'failed'; readonly text: string }

export interface Assignment {
  readonly checks: readonly string[]
  readonly supervisorPid: number
}

/** What the supervisor and a check process tell each other. Files are written synchronously, and survive a crash. */
export class Journal {
  readonly #assignmentPath: string
  readonly #entriesPath: string

  constructor(folder: string) {
    this.#assignmentPath = join(folder, 'assignment.json')
    this.#entriesPath = join(folder, 'journal.jsonl')
  }

  assign(assignment: Assignment): void {
    writeFileSync(this.#assignmentPath, JSON.stringify(assignment))
    writeFileSync(this.#entriesPath, '')
  }

  assignment(): Assignment {
    return JSON.parse(readFileSync(this.#assignmentPath, 'utf8')) as Assignment
  }

  append(entry: JournalEntry): void {
    appendFileSync(this.#entriesPath, `${JSON.stringify(entry)}\n`)
  }

  /** Leaves out a line that is still being written. */
  entries(): JournalEntry[] {
    const lines = readFileSync(this.#entriesPath, 'utf8').split('\n').slice(0, -1)
    return lines.map((line) => JSON.parse(line) as JournalEntry)
  }
}
