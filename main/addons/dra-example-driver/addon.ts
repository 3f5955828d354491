import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Kubernetes' example DRA driver. Its manifest is the sample `resources/manifests/dra-gpu.yaml`. */
export const draExampleDriver: Addon = {
  programs: {
    'dra-example-kubeletplugin': (node) => lazyProgram(async () => (await import('./programs.ts')).kubeletPlugin(node)),
  },
}
