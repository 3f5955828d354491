import type { Addon } from '../shared/addon.ts'
import { ingressEntry } from './catalogue.ts'
import { ingressController } from './ingress-controller.ts'

/** ingress-nginx, without connection upgrades or most annotations. */
export const ingressNginx: Addon = {
  catalogue: { ingress: ingressEntry },
  programs: {
    'ingress-nginx': (node) => (context) => {
      node.setIdleUsage(context, [2, 90])
      return ingressController(context)
    },
  },
}
