import type { Addon } from '../shared/addon.ts'
import { autoscalerObjects } from './manifest.ts'

/** Installed where the cloud has node groups. The program is in `main/control-plane/cloud`, beside the cloud's API. */
export const clusterAutoscaler: Addon = {
  bootstrap: {
    stage: 'late',
    objects: ({ spec }) => (spec.cloud?.nodeGroups?.length ? autoscalerObjects(spec.cloud.nodeGroups) : []),
  },
}
