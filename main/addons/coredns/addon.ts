import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { coreDnsObjects } from './manifest.ts'

/** The cluster's DNS server, as kubeadm installs it. Its role is among kubeadm's. */
export const coreDns: Addon = {
  bootstrap: { stage: 'early', kubeadmPhase: 'addon/coredns', objects: coreDnsObjects },
  programs: {
    coredns: (node) =>
      lazyProgram(async () => {
        const { runCoreDns } = await import('./coredns.ts')
        return (context) => {
          node.setIdleUsage(context, [2, 15])
          return runCoreDns(context, (settings) => node.warnNotSimulated(context.scope, 'coredns', settings))
        }
      }),
  },
}
