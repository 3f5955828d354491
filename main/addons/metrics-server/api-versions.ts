import type { Lifetime } from '../../api/machinery/releases.ts'

/** The versions of metrics.k8s.io, preferred first. Their objects differ only in `apiVersion`. */
export const metricsVersions: readonly ({ readonly version: string } & Lifetime)[] = [
  { version: 'v1', since: '1.37' },
  { version: 'v1beta1' },
]
