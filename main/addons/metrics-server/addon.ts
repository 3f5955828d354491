import type { Addon } from '../shared/addon.ts'
import { metricsServerObjects } from './manifest.ts'
import { metricsServerProgram } from './programs.ts'

/** Serves metrics.k8s.io, for `kubectl top` and the HorizontalPodAutoscaler. */
export const metricsServer: Addon = {
  bootstrap: { stage: 'late', optionalAs: 'metrics-server', objects: metricsServerObjects },
  programs: { 'metrics-server': metricsServerProgram },
}
