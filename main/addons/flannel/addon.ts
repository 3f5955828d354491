import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Flannel's node agent. Its manifest is the sample `resources/manifests/kube-flannel.yaml`. */
export const flannel: Addon = {
  programs: { flanneld: () => lazyProgram(async () => (await import('./programs.ts')).flanneld) },
}
