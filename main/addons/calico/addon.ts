import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Calico's node agent. Users install it from its published manifest. */
export const calico: Addon = {
  programs: { 'calico-node': (node) => lazyProgram(async () => (await import('./programs.ts')).calicoNode(node)) },
}
