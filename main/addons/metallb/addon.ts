import type { Addon } from '../shared/addon.ts'
import { loadBalancerEntry } from './catalogue.ts'

/** MetalLB's controller, webhook and speaker. */
export const metallb: Addon = {
  catalogue: { 'load-balancer': loadBalancerEntry },
  programs: {
    'metallb-controller': (node) => node.lazyProgram(async () => (await import('./controller.ts')).metallbController),
    'metallb-speaker': (node) => node.lazyProgram(async () => (await import('./speaker.ts')).metallbSpeaker),
  },
}
