import type { Card } from '../../../main/explain/application/application.ts'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'

/** A workload has the colour of its pods in the cluster's picture. */
export function cardColour(card: Card | undefined): string {
  if (card?.type !== 'workload') return 'var(--traffic-user)'
  return workloadColour(card.namespace, card.reference?.kind === 'Pod' ? workloadOfPod(card.name) : card.name)
}
