import type { ConfigMap, Container, PodSpec, StatefulSet } from '../../../api/generated/types.ts'
import { keyOf, type KubeObject } from '../../../api/machinery/object.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { ObjectMigration, StoredEntry } from '../../../control-plane/apiserver/migration/stored-entries.ts'
import { groupBy } from '../../../explain/objects/group-by.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { inodeAt } from '../../../node/runtime/files/archive.ts'
import { FileInode } from '../../../node/runtime/files/inode.ts'
import type { ImageConfig } from '../../../node/runtime/images/image.ts'
import { parseReference } from '../../../node/runtime/images/reference.ts'
import type { LabRegistries } from '../../../node/runtime/images/remote/lab-registries.ts'
import { runtimeState, type RuntimeState } from '../../../node/runtime/state.ts'
import type { ClusterOptions } from '../../spec/cluster-options.ts'
import { migrateContainer } from './container-changes.ts'
import { StoredVolumes, type Roots } from './stored-volumes.ts'

interface MigratedCluster {
  readonly options: ClusterOptions
  readonly nodes: ReadonlyMap<string, { readonly machine: Machine }>
  readonly images: { readonly registries: LabRegistries }
}

/** The first archive version of a release that mounts VOLUMEs. */
const archiveVersion = 6
/** On the first node until the migration has finished, because that node's next save has the new version. */
const pendingMarker = 'var/lib/orrery/migrate-volumes'
const namesMax = 6

const template = ['spec', 'template', 'spec']
/** Revisions change with their workloads, so that no rollout starts and a rollback keeps the data. */
const podSpecPaths: Readonly<Record<string, readonly string[]>> = {
  'v1/Pod': ['spec'],
  'v1/ReplicationController': template,
  'apps/v1/Deployment': template,
  'apps/v1/ReplicaSet': template,
  'apps/v1/StatefulSet': template,
  'apps/v1/DaemonSet': template,
  'apps/v1/ControllerRevision': ['data', ...template],
  'batch/v1/Job': template,
  'batch/v1/CronJob': ['spec', 'jobTemplate', ...template],
}

/**
 * Up to Orrery 0.11, a mount above an image's VOLUME got its files, and PostgreSQL 18 used the data directory of earlier
 * versions. This adds the mounts and variables with which such a workload keeps its data, here and on a real cluster.
 */
export class VolumeMigration implements ObjectMigration {
  readonly #cluster: MigratedCluster
  readonly #changed = new Set<string>()

  constructor(cluster: MigratedCluster) {
    this.#cluster = cluster
  }

  /** Call once the nodes have loaded their files. */
  markIfEarlier(): void {
    const { kept, files } = this.#firstNode
    if ((kept.restoredVersion ?? Infinity) < archiveVersion)
      files.root.plant(pendingMarker, new FileInode('', { mtime: files.now() }))
  }

  get isPending(): boolean {
    return inodeAt(this.#firstNode.files.root, pendingMarker) !== undefined
  }

  plan(all: readonly StoredEntry[]): (entry: StoredEntry) => KubeObject | undefined {
    const byKind = groupBy(all, ({ kind }) => [kind])
    const list = (kind: string): KubeObject[] => byKind.get(kind)?.map(({ object }) => object) ?? []
    const volumes = new StoredVolumes(this.#machines, list)
    return ({ kind, object }) => {
      const path = podSpecPaths[`${object.apiVersion}/${kind}`]
      // A mirror pod only shows a node's manifest.
      if (!path || object.metadata.annotations?.['kubernetes.io/config.mirror']) return undefined
      const owner = object.metadata.ownerReferences?.find(({ controller }) => controller)
      const changed = withPodSpec(object, path, (spec) => {
        const rootsOf = (name: string): Roots => {
          const isSet = ({ metadata }: KubeObject): boolean =>
            metadata.uid === (kind === 'ControllerRevision' ? owner : object.metadata)?.uid
          const set = list('StatefulSet').find(isSet) as StatefulSet | undefined
          if (set?.spec?.volumeClaimTemplates?.some(({ metadata }) => metadata?.name === name)) {
            const prefix = `${name}-${set.metadata.name}-`
            return volumes.ofClaims(set.metadata.namespace, (claim) => claim.replace(/\d+$/, '') === prefix)
          }
          const volume = spec.volumes?.find((each) => each.name === name)
          return volume ? volumes.ofVolume(volume, object) : []
        }
        const migrate = (container: Container): Container => {
          const image = this.#imageOf(container)
          return migrateContainer(container, {
            image,
            volumes: this.#volumesOf(image),
            rootsOf,
            importsVariable: (name) => importsVariable(container, name, object.metadata.namespace, list),
          })
        }
        return withContainers(spec, migrate)
      })
      if (changed && !owner) this.#changed.add(`${kind} ${keyOf(object)}`)
      return changed
    }
  }

  finish(): void {
    // Another API server may have finished first.
    if (!this.isPending) return
    const { files, kept } = this.#firstNode
    files.remove(`/${pendingMarker}`)
    kept.markEdited()
    if (this.#changed.size > 0)
      this.#cluster.options.warn?.(
        `Added a volume mount or the variable PGDATA to ${proseList([...this.#changed], namesMax)}. ` +
          'Without it, a database would no longer find its data, as on a real cluster. Make the same change in your manifests.',
      )
  }

  get #machines(): Machine[] {
    return [...this.#cluster.nodes.values()].map(({ machine }) => machine)
  }

  get #firstNode(): RuntimeState {
    return runtimeState(this.#cluster.nodes.values().next().value!.machine)
  }

  #imageOf({ image = '', volumeMounts }: Container): ImageConfig | undefined {
    const reference = volumeMounts && parseReference(image)
    if (!reference) return undefined
    const loaded = this.#machines.map((machine) => runtimeState(machine).images.find(image))
    return loaded.find(Boolean)?.config ?? this.#cluster.images.registries.knownConfig(reference)
  }

  #volumesOf(image: ImageConfig | undefined): readonly string[] {
    const { spec, images } = this.#cluster.options
    if (spec.machines.every(({ containerRuntime }) => containerRuntime === 'cri-o')) return []
    if (image) return image.volumes ?? []
    // An unknown image may be built on any built-in one. A needless mount shows the same files as before.
    return [...new Set(images.repositories.flatMap(({ volumes = [] }) => volumes))]
  }
}

/** Returns undefined if `change` does. */
function withPodSpec<T>(
  value: T,
  [field, ...rest]: readonly string[],
  change: (spec: PodSpec) => PodSpec | undefined,
): T | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  if (field === undefined) return change(value as unknown as PodSpec) as T | undefined
  const changed = withPodSpec((value as Record<string, unknown>)[field], rest, change)
  return changed === undefined ? undefined : { ...value, [field]: changed }
}

/** Returns undefined if no container changes. */
function withContainers(spec: PodSpec, change: (container: Container) => Container): PodSpec | undefined {
  let changed: PodSpec | undefined
  for (const field of ['initContainers', 'containers'] as const) {
    const containers = spec[field]?.map(change)
    if (containers?.some((each, at) => each !== spec[field]![at]))
      changed = { ...(changed ?? spec), [field]: containers }
  }
  return changed
}

function importsVariable(
  { envFrom = [] }: Container,
  variable: string,
  namespace: string | undefined,
  list: (kind: string) => readonly KubeObject[],
): boolean {
  return envFrom.some(({ prefix = '', configMapRef, secretRef }) => {
    const source = list(configMapRef ? 'ConfigMap' : 'Secret').find(
      ({ metadata }) => metadata.namespace === namespace && metadata.name === (configMapRef ?? secretRef)?.name,
    )
    return Object.keys((source as ConfigMap | undefined)?.data ?? {}).some((key) => prefix + key === variable)
  })
}
