import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { lessonSpec, type Lesson } from '../format/lesson.ts'
import type { AttemptRecord } from '../progress/progress-file.ts'

/** A folder that lasts until the test ends. Objects are written as JSON. */
export function scratchFolder(files: Record<string, object | string> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-lessons-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    const isText = typeof content === 'string' || Buffer.isBuffer(content)
    writeFileSync(join(folder, name), isText ? content : JSON.stringify(content))
  }
  return folder
}

export function lessonWith(fields: Partial<Lesson> = {}): Lesson {
  return { id: 'a', title: 'A', description: '', topics: [], spec: lessonSpec(0), assets: [], steps: [], ...fields }
}

/** By default, solved without help. */
export function attemptWith(fields: Partial<AttemptRecord> = {}): AttemptRecord {
  const help = { skippedSteps: 0, failedChecks: 0, hints: 0, solutions: 0 }
  return { startedAt: 1, updatedAt: 2, seconds: 300, passedSteps: 1, completed: true, ...help, ...fields }
}
