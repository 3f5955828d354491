import type { Addon } from '../shared/addon.ts'
import { certgen } from './programs.ts'

/** The job that makes webhook certificates in many charts' install hooks. */
export const webhookCertgen: Addon = {
  programs: { 'webhook-certgen': () => certgen },
}
