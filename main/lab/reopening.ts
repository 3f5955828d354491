import type { LabServices } from '../../preload/contract/services.ts'
import type { BroughtBack } from '../../preload/contract/trash.ts'

/** Opens the lesson or exam that the window had to leave while its work was brought back. */
export async function reopenAfter(
  result: BroughtBack,
  calls: Pick<LabServices['calls'], 'lesson.continue' | 'exam.resume'>,
): Promise<BroughtBack> {
  const { reopens } = result
  if (reopens && 'lesson' in reopens) await calls['lesson.continue']({ id: reopens.lesson })
  else if (reopens) await calls['exam.resume']({ id: reopens.exam })
  return result
}
