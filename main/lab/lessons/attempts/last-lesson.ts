import { join } from 'node:path'
import type { LessonState } from '../../../../preload/contract/lessons.ts'
import { removePathSync } from '../../../kernel/busy-files.node.ts'
import { updateSharedFile } from '../../../kernel/shared-file.node.ts'
import { readTextFile } from '../../host/read-text-file.ts'

const pathIn = (home: string): string => join(home, 'last-lesson')

/** The unfinished lesson that was open when Orrery last ended. One that the user had left does not count. */
export function lastLesson(home: string): string | undefined {
  try {
    return readTextFile(pathIn(home)).replace(/\n$/, '') || undefined
  } catch {
    return undefined
  }
}

/** A listener for the lesson's state that keeps `lastLesson` up to date. */
export function lastLessonRecorder(home: string): (lesson: LessonState | null) => void {
  let seen: string | undefined
  return (lesson) => {
    const isStarting = lesson?.phase === 'starting'
    const now = lesson?.saved ? `${lesson.id} ${isStarting}` : undefined
    if (now === seen) return
    seen = now
    // Until its setup ends, a new lesson has nothing to continue.
    const id = lesson?.saved && (!isStarting || lastLesson(home) === lesson.id) ? lesson.id : undefined
    try {
      if (id) updateSharedFile(pathIn(home), () => `${id}\n`)
      else removePathSync(pathIn(home))
    } catch {
      // Only a convenience: the next start still offers the lesson.
    }
  }
}
