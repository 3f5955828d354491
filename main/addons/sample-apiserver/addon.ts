import type { Addon } from '../shared/addon.ts'
import { wardleProgram } from './programs.ts'

/** Kubernetes' example aggregated API server. Users bring its manifest. */
export const sampleApiServer: Addon = {
  programs: { 'sample-apiserver': wardleProgram },
}
