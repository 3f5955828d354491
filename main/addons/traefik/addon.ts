import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Traefik Proxy. Users install it from its published chart or manifests. */
export const traefik: Addon = {
  programs: { traefik: (node) => lazyProgram(async () => (await import('./traefik.ts')).traefikProgram(node)) },
}
