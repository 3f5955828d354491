import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { loadBalancerEntry } from './catalogue.ts'

/** MetalLB's controller, webhook and speaker. */
export const metallb: Addon = {
  catalogue: { 'load-balancer': loadBalancerEntry },
  programs: {
    'metallb-controller': () => lazyProgram(async () => (await import('./controller.ts')).metallbController),
    'metallb-speaker': () => lazyProgram(async () => (await import('./speaker.ts')).metallbSpeaker),
  },
}
