import type { Addon } from '../shared/addon.ts'
import { flanneld } from './programs.ts'

/** Flannel's node agent. Its manifest is the sample `resources/manifests/kube-flannel.yaml`. */
export const flannel: Addon = {
  programs: { flanneld: () => flanneld },
}
