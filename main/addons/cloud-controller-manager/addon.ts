import type { Addon } from '../shared/addon.ts'
import { cloudManagerAccess } from './manifest.ts'

/** RBAC for a cloud lab's cloud-controller-manager, which is a static pod of `main/control-plane/cloud`. */
export const cloudControllerManager: Addon = {
  bootstrap: { stage: 'early', objects: ({ spec }) => (spec.cloud ? cloudManagerAccess() : []) },
}
