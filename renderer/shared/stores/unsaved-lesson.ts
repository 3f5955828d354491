import { hasUnsavedWork, type LessonState } from '../../../preload/contract/lessons.ts'
import type { CallName } from '../../../preload/contract/services.ts'
import { CancelledCall, guardCalls } from '../bridge/bridge.ts'
import { askFirst, waysBack, type Question } from './confirmation.ts'

/** The calls that show another cluster in place of the open lesson's. */
const replacingCalls: ReadonlySet<CallName> = new Set<CallName>([
  'cards.start',
  'exam.resume',
  'exam.retry',
  'exam.start',
  'files.openLesson',
  'lab.create',
  'lab.switch',
  'lesson.continue',
  'lesson.open',
  'lesson.openDrill',
  'lesson.openSubject',
  'quiz.show',
])

const replacesLesson = (name: CallName, argument: unknown): boolean =>
  name === 'remote.disconnect' ? (argument as { lab?: string }).lab !== undefined : replacingCalls.has(name)

export const leaveQuestion: Question = {
  title: 'Leave the lesson?',
  action: 'Leave',
  text: 'This lesson is not saved, so leaving deletes its cluster with your work in it.',
  wayBack: waysBack.none,
}

/** Makes the window ask before any call that would replace a lesson that is not saved. */
export function guardUnsavedLesson(lesson: () => LessonState | null | undefined): void {
  guardCalls((name, argument) =>
    replacesLesson(name, argument) && hasUnsavedWork(lesson()) ? askToLeave() : undefined,
  )
}

async function askToLeave(): Promise<void> {
  if (!(await askFirst(leaveQuestion))) throw new CancelledCall('You kept the open lesson.')
}
