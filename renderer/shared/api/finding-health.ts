import type { Health } from '../../../main/api/kinds/kind.ts'
import type { FindingSummary } from '../../../main/explain/diagnosis/marks.ts'
import { unmarked } from '../../../main/text/marked-text.ts'

/** An object's own health, corrected by what Problems lists for it: an error's culprit is failed, and the rest pending. */
export function withFinding(own: Health, finding: FindingSummary | undefined): Health {
  if (!finding || own.mark === 'terminating') return own
  const isFailed = !finding.warning && !finding.isVictim && (!finding.effect || own.mark === 'failed')
  const looksWell = own.mark === 'running' || own.mark === 'completed'
  return {
    mark: isFailed ? 'failed' : 'pending',
    sentence: looksWell ? unmarked(finding.effect ?? finding.reason) : own.sentence,
  }
}
