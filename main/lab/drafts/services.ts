import {
  draftKey,
  type Draft,
  type DraftCalls,
  type DraftEvent,
  type DraftSource,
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

/** The windows of this process, each with its home folder. */
const listeners = new Map<(event: DraftEvent) => void, string>()

export function announce(home: string, event: DraftEvent): void {
  for (const [listener, listenerHome] of listeners) if (listenerHome === home) listener(event)
}

/** Keeps the editor's drafts for all windows. Those with a secret of a real cluster never reach the disk. */
export function draftServices(home: string, showsRealCluster: () => boolean): DraftServices {
  const files = new DraftFiles(home)
  const inMemory = new Map<string, KeptDraft>()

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

  function remove(source: DraftSource): DraftEvent {
    files.remove(source)
    inMemory.delete(draftKey(source))
    return { type: 'removed', source }
  }

  function change(work: () => DraftEvent): null {
    try {
      announce(home, work())
      return null
    } catch (error) {
      return rethrow(error as Error)
    }
  }

  return {
    calls: {
      'drafts.write': (draft) => change(() => write(checkedDraft(draft))),
      'drafts.remove': (source) => change(() => remove(checkedSource(source))),
      'drafts.discard': (request) =>
        change(() => {
          const source = checkedSource(request)
          files.discard(source)
          return remove(source)
        }),
    },
    streams: {
      'drafts.changes': (_, emit) => {
        emit({ type: 'all', drafts: [...files.list(), ...inMemory.values()] })
        listeners.set(emit, home)
        return () => listeners.delete(emit)
      },
    },
  }
}
