import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Addon, AddonNode } from '../shared/addon.ts'

const image =
  (name: string) =>
  (node: AddonNode): Program =>
    lazyProgram(async () => (await import('./programs.ts')).certManagerProgram(node, name))

/** cert-manager. Users install it from its published manifest or chart. */
export const certManager: Addon = {
  programs: {
    'cert-manager-controller': image('controller'),
    'cert-manager-cainjector': image('cainjector'),
    'cert-manager-webhook': image('webhook'),
    'cert-manager-startupapicheck': image('startupapicheck'),
  },
}
