import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { localStorage } from './manifest.ts'

/** The default StorageClass and its provisioner. */
export const localPathProvisioner: Addon = {
  bootstrap: { stage: 'early', optionalAs: 'local-path-provisioner', objects: localStorage },
  programs: {
    'local-path-provisioner': (node) =>
      lazyProgram(async () => (await import('./programs.ts')).provisionerProgram(node)),
  },
}
