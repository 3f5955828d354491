import {
  draftKey,
  type Draft,
  type DraftCalls,
  type DraftEvent,
  type DraftStreams,
  type KeptDraft,
} from '../../../preload/contract/drafts.ts'
import { realClusterPrefix } from '../../../preload/contract/remote.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import { rethrow } from '../errors/rethrow.ts'
import { checkedDraft, checkedSource, DraftFiles } from './draft-files.ts'
import { mayHoldSecret } from './secrets.ts'

interface DraftServices {
  readonly calls: Pick<LabServices['calls'], keyof DraftCalls>
  readonly streams: Pick<LabServices['streams'], keyof DraftStreams>
}

/** Keeps the editor's drafts for all windows. Those with a secret of a real cluster never reach the disk. */
export function draftServices(home: string, showsRealCluster: () => boolean): DraftServices {
  const files = new DraftFiles(home)
  const inMemory = new Map<string, KeptDraft>()
  const listeners = new Set<(event: DraftEvent) => void>()

  function write(draft: Draft): DraftEvent {
    const key = draftKey(draft)
    // A new manifest names no cluster. Its secret stays a real one after the window has returned to a lab.
    const isReal = draft.lab.startsWith(realClusterPrefix) || showsRealCluster() || inMemory.has(key)
    if (isReal && mayHoldSecret(draft)) {
      inMemory.set(key, { ...draft, isInMemory: true })
      files.remove(draft)
    } else {
      files.write(draft)
      inMemory.delete(key)
    }
    return { type: 'written', draft: inMemory.get(key) ?? draft }
  }

  function change(work: () => DraftEvent): null {
    try {
      const event = work()
      for (const listener of listeners) listener(event)
      return null
    } catch (error) {
      return rethrow(error as Error)
    }
  }

  return {
    calls: {
      'drafts.write': (draft) => change(() => write(checkedDraft(draft))),
      'drafts.remove': (request) =>
        change(() => {
          const source = checkedSource(request)
          files.remove(source)
          inMemory.delete(draftKey(source))
          return { type: 'removed', source }
        }),
    },
    streams: {
      'drafts.changes': (_, emit) => {
        emit({ type: 'all', drafts: [...files.list(), ...inMemory.values()] })
        listeners.add(emit)
        return () => listeners.delete(emit)
      },
    },
  }
}
