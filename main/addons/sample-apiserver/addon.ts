import type { Addon } from '../shared/addon.ts'
import { wardleServer } from './programs.ts'

/** Kubernetes' example aggregated API server. Users bring its manifest. */
export const sampleApiServer: Addon = {
  programs: { 'sample-apiserver': (node) => node.podProgram('sample-apiserver', wardleServer, [3, 45]) },
}
