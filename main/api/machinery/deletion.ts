import type { Pod } from '../generated/types.ts'
import type { KubeObject } from './object.ts'
import { isPodTerminal } from './pod.ts'

/**
 * Whether a write is a deletion that leaves the object in place. A second one may shorten a pod's grace period. Once the
 * pod has ended, that is only the kubelet's confirmation.
 */
export const marksForDeletion = (before: KubeObject | undefined, after: KubeObject): boolean =>
  after.metadata.deletionTimestamp !== before?.metadata.deletionTimestamp &&
  (!before?.metadata.deletionTimestamp || !isPodTerminal(after as Pod))
