import type { Resource } from '../../shared/api/discovery.ts'
import { useLabSignal } from '../../shared/stores/lab-signal.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { freeName } from '../../shell/labs/labs.ts'
import { useCurrentNamespace } from './current-namespace.ts'
import { draftKey, drafts, setDraft, type DraftSource } from './drafts.ts'

/** Returns a function that opens a kind's example in the editor. It goes to one of the `chosen` namespaces, if there are any. */
export function useNewManifest(): (resource: Resource, chosen?: readonly string[]) => Promise<void> {
  const current = useCurrentNamespace()
  const [navigation, labSignal] = [useNavigation(), useLabSignal()]
  return async (resource, chosen = []) => {
    const { visits } = navigation
    const other = chosen.includes(current.value) ? undefined : chosen[0]
    const destination = { namespace: other ?? current.value, namesNamespace: other !== undefined }
    const { startingText } = await import('./examples/starting-text.ts')
    const text = await startingText(resource, destination)
    // The user may have gone elsewhere meanwhile, or clicked twice.
    if (navigation.visits === visits && !labSignal.aborted) openManifest(`New ${resource.kind}`, text)
  }
}

export function openManifest(title: string, text: string): void {
  const source: DraftSource = { type: 'new', lab: '', name: freeName(title, [...drafts.values()]) }
  setDraft(source, { base: '', text })
  useNavigation().go('editor', 'draft', draftKey(source))
}
