import type { ManifestCalls, ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import { withFullStop } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { documentsOf, unreadable } from './manifests.ts'

/** Finds the mistakes in an editor's text. */
export function checkManifest(
  cluster: ClusterState,
  { text, syntaxOnly }: ManifestCalls['manifest.check']['argument'],
): ManifestMistake[] {
  const lines = text.split('\n')
  return documentsOf(cluster, '-', text).flatMap((document): ManifestMistake[] => {
    const isSyntax = document.errorLine !== undefined
    const advice = isSyntax || !syntaxOnly ? unreadable(cluster, document) : undefined
    if (!advice) return []
    const line = document.offset + advice.line
    const from = lines.slice(0, line).reduce((sum, each) => sum + each.length + 1, 0)
    const range = { from, to: from + (lines[line]?.length ?? 0) }
    const type = isSyntax ? 'syntax' : 'invalid'
    return [{ ...range, type, severity: 'error', topic: 'syntax', text: withFullStop(advice.text) }]
  })
}
