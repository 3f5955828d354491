/** What an assistant may see of the lab that the window shows. */
import type { AssistantAccess } from '../../../preload/contract/assistant.ts'
import { awaitsPrediction, hidesDiagnosis, type LessonState } from '../../../preload/contract/lessons.ts'
import type { LabOptions } from '../lifecycle/lab.ts'
import type { ToolName } from './tools.ts'

export interface Situation {
  readonly access: AssistantAccess
  readonly options: Pick<LabOptions, 'headless' | 'lesson' | 'exam'>
  readonly lesson: LessonState | null
  readonly showsRealCluster: boolean
}

/** A round of cards has a lesson's lab and no lesson. */
export const hidesCauses = ({ options, lesson }: Situation): boolean =>
  lesson ? lesson.phase !== 'ready' || hidesDiagnosis(lesson) || awaitsPrediction(lesson) : options.lesson === true

/** A trial's shell could read what the lesson has put on the nodes, and search for the answer without being graded. */
function hasOpenTask({ lesson }: Situation): boolean {
  if (!lesson || lesson.completed) return false
  return lesson.kind !== 'tour' || (lesson.page.solution !== undefined && !lesson.page.result?.passed)
}

export function refusalOf(tool: ToolName, situation: Situation): string | undefined {
  const { access, options, lesson, showsRealCluster } = situation
  if (options.headless) return 'This headless lab was started without --allow-assistant.'
  if (access === 'off') return 'Assistants are off. The user can allow them in Orrery’s Settings, under Assistant.'
  if (options.exam || lesson?.exam) return 'An exam is open, and allows no assistant.'
  if (showsRealCluster) return 'The window shows a real cluster, which an assistant never sees.'
  if ((tool === 'story' || tool === 'problems') && hidesCauses(situation))
    return 'This exercise hides the diagnosis, so that the user finds it. kubectl and the recent commands are open.'
  if (tool !== 'try_commands') return undefined
  if (hidesCauses(situation) || hasOpenTask(situation)) return 'This exercise allows no trials until it is solved.'
  return access === 'try' ? undefined : 'Only reading is allowed. The user can allow trials in Orrery’s Settings.'
}
