import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { metricsServerObjects } from './manifest.ts'

/** Serves metrics.k8s.io, for `kubectl top` and the HorizontalPodAutoscaler. */
export const metricsServer: Addon = {
  bootstrap: { stage: 'late', optionalAs: 'metrics-server', objects: metricsServerObjects },
  programs: {
    'metrics-server': () => lazyProgram(async () => (await import('./programs.ts')).metricsServerProgram()),
  },
}
