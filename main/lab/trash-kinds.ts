import type { BroughtBack } from '../../preload/contract/trash.ts'
import type * as labWays from './checkpoints/ways-back.ts'
import { LabUsageError } from './errors/usage-error.ts'
import type { Returning, WayBack } from './lifecycle/way-back.ts'
import { Trash } from './store/trash.ts'

const ofLabs = (): Promise<typeof labWays> => import('./checkpoints/ways-back.ts')

/** The way back for each kind of entry in Recently deleted. Each loads its code when it is used. */
const waysBack: Readonly<Record<string, () => Promise<WayBack>>> = {
  lab: async () => (await ofLabs()).bringBackLab,
  'lab-state': async () => (await ofLabs()).bringBackState,
  checkpoint: async () => (await ofLabs()).bringBackCheckpoint,
  'shop-files': async () => (await ofLabs()).bringBackShop,
  branch: async () => (await import('./branches/way-back.ts')).bringBackBranch,
  draft: async () => (await import('./drafts/way-back.ts')).bringBackDraft,
  exam: async () => (await import('./lessons/exam/ways-back.ts')).bringBackExam,
  'exam-task': async () => (await import('./lessons/exam/ways-back.ts')).bringBackExamTask,
  exercise: async () => (await import('./exercises/way-back.ts')).bringBackExercise,
  lesson: async () => (await import('./lessons/attempts/way-back.ts')).bringBackLesson,
  progress: async () => (await import('./lessons/backup/stores.ts')).bringBackProgress,
}

/** Brings an entry back, for the window and for `orrery lab`. */
export function bringBack(home: string, id: string, current?: Returning['current']): Promise<BroughtBack> {
  return new Trash(home).takeBack(id, async (content, entry) => {
    if (!Object.hasOwn(waysBack, entry.kind))
      throw new LabUsageError(`a newer Orrery stored entry ${id}; upgrade Orrery to bring it back`)
    const wayBack = await waysBack[entry.kind]!()
    return wayBack({ home, content, details: entry.details ?? {}, current })
  })
}
