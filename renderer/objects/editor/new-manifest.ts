import type { Resource } from '../../shared/api/discovery.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { freeName } from '../../shell/labs/labs.ts'
import { useCurrentNamespace } from './current-namespace.ts'
import { draftKey, drafts, setDraft, type DraftSource } from './drafts.ts'

/** Returns a function that opens a kind's example in the editor. It goes to one of the `chosen` namespaces, if there are any. */
export function useNewManifest(): (resource: Resource, chosen?: readonly string[]) => Promise<void> {
  const current = useCurrentNamespace()
  return async (resource, chosen = []) => {
    const other = chosen.includes(current.value) ? undefined : chosen[0]
    const destination = { namespace: other ?? current.value, namesNamespace: other !== undefined }
    const { startingText } = await import('./examples/starting-text.ts')
    openManifest(`New ${resource.kind}`, await startingText(resource, destination))
  }
}

export function openManifest(title: string, text: string): void {
  const source: DraftSource = { type: 'new', lab: '', name: freeName(title, [...drafts.values()]) }
  setDraft(source, { base: '', text })
  useNavigation().go('editor', 'draft', draftKey(source))
}
