import { appendFileSync, mkdirSync, readFileSync, renameSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Writable } from 'node:stream'
import type { AppLog } from '../lab/help/app-log.ts'

const maxBytes = 1024 * 1024
const readLength = 64 * 1024

/** A log with one rotated predecessor. Writes are synchronous, so the last lines before a crash are kept. */
export class LogFile implements AppLog {
  readonly path: string

  constructor(path: string) {
    this.path = path
  }

  write(message: string): void {
    try {
      mkdirSync(dirname(this.path), { recursive: true })
      const size = statSync(this.path, { throwIfNoEntry: false })?.size ?? 0
      if (size >= maxBytes) renameSync(this.path, `${this.path}.1`)
      const line = `${new Date().toISOString()} ${message.slice(0, maxBytes).trimEnd()}\n`
      appendFileSync(this.path, line, { mode: 0o600 })
    } catch {
      // A full or read-only disk must not stop the app.
    }
  }

  read(): string {
    const text = [`${this.path}.1`, this.path].map(readOrEmpty).join('')
    // Starts at a whole line.
    return text.length > readLength ? text.slice(-readLength).replace(/^.*\n?/, '') : text
  }

  /** Also logs everything that is written to `stream`. */
  capture(stream: Writable): void {
    const write = stream.write.bind(stream) as (...values: unknown[]) => boolean
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
      this.write(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString())
      return write(chunk, ...rest)
    }
  }
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
