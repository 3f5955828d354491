import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Kubernetes' example aggregated API server. Users bring its manifest. */
export const sampleApiServer: Addon = {
  programs: {
    'sample-apiserver': (node) => lazyProgram(async () => (await import('./programs.ts')).wardleProgram(node)),
  },
}
