import type { DisabledField } from '../../../machinery/disabled-fields.ts'

/** The pod spec fields behind feature gates. `spec` is the path to the spec. */
export function disabledPodFields(spec: string): readonly DisabledField[] {
  return [
    `${spec}.schedulingGroup`,
    ...['containers', 'initContainers', 'ephemeralContainers'].map((list) => `${spec}.${list}[].lifecycle?.stopSignal`),
    { gate: 'ClusterTrustBundleProjection', fields: [`${spec}.volumes[].projected.sources[].clusterTrustBundle`] },
    { gate: 'PodCertificateRequest', fields: [`${spec}.volumes[].projected.sources[].podCertificate`] },
  ]
}
