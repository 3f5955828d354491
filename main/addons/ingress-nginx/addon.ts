import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { ingressEntry } from './catalogue.ts'

export const ingressNginx: Addon = {
  catalogue: { ingress: ingressEntry },
  programs: {
    'ingress-nginx': (node) => lazyProgram(async () => (await import('./program.ts')).controllerProgram(node)),
    'custom-error-pages': () => lazyProgram(async () => (await import('./error-pages.ts')).errorPagesProgram),
  },
}
