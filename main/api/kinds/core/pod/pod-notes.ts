import type { Note } from '../../../../kernel/not-simulated.ts'
import type { PodSpec } from '../../../generated/types.ts'

/** Notes for the projected volume sources that the API accepts but the kubelet does not write. */
export function podSpecNotes(spec: PodSpec | undefined): Note[] {
  if (!spec?.volumes) return []
  return (['clusterTrustBundle', 'podCertificate'] as const)
    .filter((name) => spec.volumes!.some(({ projected }) => projected?.sources?.some((source) => source[name])))
    .map((name) => ({
      feature: `a ${name} projected volume source`,
      instead: 'the pod starts without its files',
      manual: 'versions.md#not-simulated',
    }))
}
