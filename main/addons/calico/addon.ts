import type { Addon } from '../shared/addon.ts'
import { calicoNode } from './programs.ts'

/** Calico's node agent. Users install it from its published manifest. */
export const calico: Addon = {
  programs: { 'calico-node': calicoNode },
}
