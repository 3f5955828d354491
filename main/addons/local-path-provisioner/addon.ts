import type { Addon } from '../shared/addon.ts'
import { localStorage } from './manifest.ts'
import { provisionerProgram } from './programs.ts'

/** The default StorageClass and its provisioner. */
export const localPathProvisioner: Addon = {
  bootstrap: { stage: 'early', optionalAs: 'local-path-provisioner', objects: localStorage },
  programs: { 'local-path-provisioner': provisionerProgram },
}
