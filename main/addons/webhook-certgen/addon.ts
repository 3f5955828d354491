import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** The job that makes webhook certificates in many charts' install hooks. */
export const webhookCertgen: Addon = {
  programs: { 'webhook-certgen': () => lazyProgram(async () => (await import('./programs.ts')).certgen) },
}
