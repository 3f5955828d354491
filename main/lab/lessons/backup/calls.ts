import type { ProgressCalls } from '../../../../preload/contract/progress.ts'
import type { LabServices } from '../../../../preload/contract/services.ts'
import { rethrow } from '../../errors/rethrow.ts'

export function progressCalls(home: string): Pick<LabServices['calls'], keyof ProgressCalls> {
  const stores = async () => new (await import('./stores.ts')).ProgressStores(home)
  const save = async (): Promise<ProgressCalls['progress.save']['result']> => {
    const { backup, warnings } = (await stores()).collect()
    return { text: (await import('./format.ts')).backupText(backup), warnings }
  }
  return {
    'progress.save': () => save().catch(rethrow),
    'progress.reset': async () => (await stores()).reset().then(() => null, rethrow),
  }
}
