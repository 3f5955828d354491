import type { Pod } from '../../../api/generated/types.ts'
import type { PodDependencies } from '../../../node/kubelet/pod-workers/pod-dependencies.ts'
import type { VolumeSources } from '../../../node/kubelet/volumes/volume-files.ts'

/** A pod as its kubelet has it, with the ConfigMaps and Secrets as the API has them now. */
export interface KubeletContext {
  readonly pod: Pod
  readonly dependencies: PodDependencies
  readonly sources: VolumeSources
}
