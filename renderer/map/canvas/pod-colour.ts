import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'

/** The colour of a pod's workload. System pods are grey. */
export const podColour = (pod: ApiObject): string =>
  isSystem(pod) ? 'var(--text-third)' : workloadColour(pod.metadata.namespace ?? '', workloadOfPod(pod.metadata.name))
