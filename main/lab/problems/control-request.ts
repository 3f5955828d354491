import { resolve } from 'node:path'
import { awaitsPrediction, hidesDiagnosis, type LessonState } from '../../../preload/contract/lessons.ts'
import type { Settings } from '../../../preload/contract/settings.ts'
import type { StoriesBridge } from '../../explain/story/share/bridge.ts'
import { withSearches } from '../bisect/listed.ts'
import type { ControlClient, ReadAnswer, ReadRequest, StoryRequest } from '../checkpoints/control.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'
import { labProblems } from './lab-problems.ts'

async function answerStory(lab: Lab, { list, id }: StoryRequest['story']): Promise<ReadAnswer> {
  if (!lab.bridge || !lab.state.server) throw new Error(`lab "${lab.state.name}" is not running (${lab.state.phase})`)
  const thread = lab.bridge as unknown as StoriesBridge
  return unlessBlocked(lab, async () =>
    list
      ? { stories: await thread.call('stories.list', null) }
      : { markdown: await thread.call('stories.markdown', { id, labFolder: lab.folder }) },
  )
}

/** Answers `orrery problems` and `orrery story`, unless that would give away a lesson's or an exam's answer. */
export async function answerRead(
  request: ReadRequest,
  current: CurrentLab<Lab>,
  lesson: LessonState | null,
  settings: Settings,
  { signal, notify }: ControlClient,
): Promise<ReadAnswer> {
  const labs = [current.lab, current.own, current.branch, current.replay]
  const lab = labs.find((each) => each && resolve(each.folder) === resolve(request.folder))
  // An exam's other tasks, and the other side of a lesson's branch, run without being shown.
  if (!lab && current.isTemporaryShown) return { isHidden: true }
  if (!lab) throw new LabUsageError('that lab was closed')
  if (lab.options.exam || (lab.options.lesson && hidesDiagnosis(lesson))) return { isHidden: true }
  if ('story' in request)
    return lab.options.lesson && awaitsPrediction(lesson) ? { isHidden: true } : answerStory(lab, request.story)
  const { problems, bisect } = request
  if (!problems) return {}
  const list = await labProblems(lab, problems, settings)
  return { problems: bisect ? await withSearches(lab, list, { ...problems, signal, onProgress: notify }) : list }
}
