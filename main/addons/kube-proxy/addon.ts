import type { Addon } from '../shared/addon.ts'
import { kubeProxyObjects } from './manifest.ts'

/** kubeadm's kube-proxy DaemonSet. The program is a node component, in `main/node/proxy`. */
export const kubeProxy: Addon = {
  bootstrap: { stage: 'early', kubeadmPhase: 'addon/kube-proxy', objects: kubeProxyObjects },
}
