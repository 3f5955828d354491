import type { Addon } from '../shared/addon.ts'
import { ingressEntry } from './catalogue.ts'

export const ingressNginx: Addon = {
  catalogue: { ingress: ingressEntry },
  programs: {
    'ingress-nginx': (node) => node.lazyProgram(async () => (await import('./program.ts')).controllerProgram(node)),
    'custom-error-pages': (node) => node.lazyProgram(async () => (await import('./error-pages.ts')).errorPagesProgram),
  },
}
