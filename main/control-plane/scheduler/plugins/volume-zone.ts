import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../api/generated/types.ts'
import { storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { QueueingHint } from '../framework/cluster-event.ts'
import { StateKey } from '../framework/cycle-state.ts'
import type { Plugin } from '../framework/plugin.ts'
import { skip, unresolvable, type Status } from '../framework/status.ts'
import { claimsOfPod } from '../volumes/pod-claims.ts'
import type { VolumeSources } from '../volumes/volume-sources.ts'

/** Volume topology labels, each mapped to its current name. */
const topologyLabels: Readonly<Record<string, string>> = {
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region': 'topology.kubernetes.io/region',
}

/** The zones or regions that a volume allows. */
interface VolumeTopology {
  readonly label: string
  readonly values: ReadonlySet<string>
}

const stateKey = new StateKey<readonly VolumeTopology[]>('PreFilterVolumeZone')

/**
 * Keeps pods in the zones that their volumes' labels name. A node without topology labels fits any volume. Follows
 * upstream's plugin.
 */
export function volumeZone({
  claims,
  volumes,
  classes,
}: Pick<VolumeSources, 'claims' | 'volumes' | 'classes'>): Plugin {
  /** The topology of a claim's volume, or a status if it cannot be determined. */
  const topologiesOf = (claim: PersistentVolumeClaim | undefined, name: string): readonly VolumeTopology[] | Status => {
    if (!claim) return unresolvable(`persistentvolumeclaim ${quote(name)} not found`)
    const volumeName = claim.spec?.volumeName
    if (!volumeName) {
      const className = storageClassOf(claim)
      if (className === '') return unresolvable('PersistentVolumeClaim had no pv name and storageClass name')
      const storageClass = classes.get(undefined, className)
      if (!storageClass) return unresolvable(`storageclass.storage.k8s.io ${quote(className)} not found`)
      if (storageClass.volumeBindingMode === undefined)
        return unresolvable(`VolumeBindingMode not set for StorageClass ${quote(className)}`)
      return storageClass.volumeBindingMode === 'WaitForFirstConsumer'
        ? []
        : unresolvable('PersistentVolume had no name')
    }
    const volume = volumes.get(undefined, volumeName)
    return volume ? topologiesOfVolume(volume) : unresolvable(`persistentvolume ${quote(volumeName)} not found`)
  }
  return {
    name: 'VolumeZone',
    interests: [
      { events: ['NodeAdd', 'NodeLabelChange'] },
      {
        events: ['StorageClassAdd'],
        hint: (_, { next }) => ((next as StorageClass).volumeBindingMode === 'WaitForFirstConsumer' ? 'queue' : 'skip'),
      },
      { events: ['PersistentVolumeClaimAdd', 'PersistentVolumeClaimUpdate'], hint: claimMayHelp },
      { events: ['PersistentVolumeAdd', 'PersistentVolumeUpdate'], hint: volumeMayHelp },
    ],
    preFilter(state, { pod, namespace }) {
      const places: VolumeTopology[] = []
      for (const { name, ephemeral } of claimsOfPod(pod)) {
        if (ephemeral) continue
        const found = topologiesOf(claims.get(namespace, name), name)
        if ('code' in found) return { status: found }
        places.push(...found)
      }
      if (places.length === 0) return { status: skip }
      state.write(stateKey, places)
      return undefined
    },
    filter(state, _, { labels }) {
      if (!Object.keys(topologyLabels).some((label) => labels[label] !== undefined)) return undefined
      const fits = state.read(stateKey).every(({ label, values }) => {
        const value = labels[label] ?? labels[topologyLabels[label]!]
        return value !== undefined && values.has(value)
      })
      return fits ? undefined : unresolvable('node(s) had no available volume zone')
    },
  }
}

/** Several zones are written as `a__b`. */
function topologiesOfVolume({ metadata }: PersistentVolume): readonly VolumeTopology[] {
  return Object.keys(topologyLabels).flatMap((label) => {
    const value = metadata.labels?.[label]
    const values = value?.split('__').map((each) => each.trim()) ?? []
    // Ignore an invalid label.
    return values.length === 0 || values.includes('') ? [] : [{ label, values: new Set(values) }]
  })
}

const claimMayHelp: QueueingHint = ({ pod, namespace }, { next }) =>
  next!.metadata.namespace === namespace &&
  claimsOfPod(pod).some(({ name, ephemeral }) => !ephemeral && name === next!.metadata.name)
    ? 'queue'
    : 'skip'

/** Requeues for a new volume, or one whose topology labels changed. */
const volumeMayHelp: QueueingHint = (_, { old, next }) => {
  const labels = ({ metadata }: PersistentVolume): string =>
    JSON.stringify(Object.keys(topologyLabels).map((label) => metadata.labels?.[label]))
  return old && labels(old as PersistentVolume) === labels(next as PersistentVolume) ? 'skip' : 'queue'
}
