import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** A PersistentVolumeClaim with its class, volume, attachments and pods. */
export interface ClaimRow {
  readonly claim: ApiObject
  readonly mark: HealthMark
  /** The actual capacity, or the requested size until the claim is bound. */
  readonly size: string
  readonly modes: string
  readonly className: string
  /** The provisioner of its StorageClass; '' if there is none. */
  readonly provisioner: string
  readonly volume: ApiObject | undefined
  /** For a claim without a volume: one whose `claimRef` has the claim's name, such as that of a deleted namesake. */
  readonly reservedVolume: ApiObject | undefined
  /** Why the claim is pending or lost; '' if it is healthy. */
  readonly problem: string
  /** Nodes that a driver attaches the volume to. Volumes that need no attaching have none. */
  readonly attachments: readonly Attachment[]
  readonly users: readonly ClaimUser[]
}

export interface Attachment {
  readonly node: string
  readonly attached: boolean
  readonly error: string
}

/** A container that mounts the volume. */
export interface ClaimUser {
  /** `namespace/name` */
  readonly pod: string
  readonly object: ApiObject
  readonly container: string
  readonly path: string
  readonly node: string
}

export interface StorageObjects {
  readonly claims: readonly ApiObject[]
  readonly volumes: readonly ApiObject[]
  readonly classes: readonly ApiObject[]
  /** The classes could not be listed, so one that is absent may still exist. */
  readonly classesUnknown?: boolean
  readonly attachments: readonly ApiObject[]
  readonly pods: readonly ApiObject[]
}

interface ClaimSpec {
  readonly accessModes?: readonly string[]
  readonly storageClassName?: string
  readonly volumeName?: string
  readonly resources?: { readonly requests?: { readonly storage?: string } }
}
interface PodSpec {
  readonly nodeName?: string
  readonly volumes?: readonly {
    readonly name: string
    readonly persistentVolumeClaim?: { readonly claimName: string }
    readonly ephemeral?: object
  }[]
  readonly containers?: readonly PodContainer[]
  readonly initContainers?: readonly PodContainer[]
}
interface PodContainer {
  readonly name: string
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[]
  readonly volumeDevices?: readonly { readonly name: string; readonly devicePath: string }[]
}
interface StorageClass extends ApiObject {
  readonly provisioner?: string
  readonly volumeBindingMode?: string
}

const shortModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}

/** Joins each claim with its class, volume, attachments and pods, in input order. */
export function claimRows({ claims, volumes, classes, classesUnknown, attachments, pods }: StorageObjects): ClaimRow[] {
  const volumeByName = new Map(volumes.map((volume) => [volume.metadata.name, volume]))
  const volumeByClaim = new Map(volumes.map((volume) => [claimOf(volume), volume]))
  const classByName = new Map(classes.map((each) => [each.metadata.name, each as StorageClass]))
  const usersByClaim = claimUsers(pods)
  const attachmentsByVolume = new Map<string, Attachment[]>()
  for (const each of attachments) {
    const { nodeName = '', source } = (each.spec ?? {}) as {
      nodeName?: string
      source?: { persistentVolumeName?: string }
    }
    const { attached = false, attachError } = (each.status ?? {}) as {
      attached?: boolean
      attachError?: { message?: string }
    }
    entryOf(attachmentsByVolume, source?.persistentVolumeName ?? '').push({
      node: nodeName,
      attached,
      error: attachError?.message ?? '',
    })
  }
  return claims.map((claim) => {
    const spec = (claim.spec ?? {}) as ClaimSpec
    const { phase = 'Pending', capacity } = (claim.status ?? {}) as { phase?: string; capacity?: { storage?: string } }
    const className = spec.storageClassName ?? ''
    const storageClass = classByName.get(className)
    const key = `${claim.metadata.namespace ?? ''}/${claim.metadata.name}`
    const users = usersByClaim.get(key) ?? []
    return {
      claim,
      mark: claim.metadata.deletionTimestamp
        ? 'terminating'
        : phase === 'Bound'
          ? 'running'
          : phase === 'Lost'
            ? 'failed'
            : 'pending',
      size: capacity?.storage ?? spec.resources?.requests?.storage ?? '',
      modes: (spec.accessModes ?? []).map((mode) => shortModes[mode] ?? mode).join(', '),
      className,
      provisioner:
        storageClass?.provisioner === 'kubernetes.io/no-provisioner' ? '' : (storageClass?.provisioner ?? ''),
      volume: volumeByName.get(spec.volumeName ?? ''),
      reservedVolume: spec.volumeName ? undefined : volumeByClaim.get(key),
      problem:
        phase === 'Bound'
          ? ''
          : phase === 'Lost'
            ? `Its volume ${spec.volumeName} no longer exists.`
            : classesUnknown
              ? 'Not bound yet.'
              : whyPending(className, storageClass, users.length > 0),
      attachments: attachmentsByVolume.get(spec.volumeName ?? '') ?? [],
      users,
    }
  })
}

function whyPending(className: string, storageClass: StorageClass | undefined, used: boolean): string {
  if (className !== '' && !storageClass)
    return `There is no storage class ${className}, so no volume can be provisioned.`
  if (storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !used)
    return 'Its volume is chosen when a pod uses it.'
  if (!storageClass?.provisioner || storageClass.provisioner === 'kubernetes.io/no-provisioner')
    return 'It is waiting for a matching PersistentVolume to be created.'
  return `${storageClass.provisioner} has not provisioned its volume yet.`
}

function claimUsers(pods: readonly ApiObject[]): Map<string, ClaimUser[]> {
  const found = new Map<string, ClaimUser[]>()
  for (const pod of pods) {
    const spec = (pod.spec ?? {}) as PodSpec
    for (const { name, persistentVolumeClaim, ephemeral } of spec.volumes ?? []) {
      const claimName = persistentVolumeClaim?.claimName ?? (ephemeral ? `${pod.metadata.name}-${name}` : undefined)
      if (claimName === undefined) continue
      const users = entryOf(found, `${pod.metadata.namespace ?? ''}/${claimName}`)
      const user = {
        pod: `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`,
        node: spec.nodeName ?? '',
        object: pod,
      }
      for (const container of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
        const path =
          container.volumeMounts?.find((mount) => mount.name === name)?.mountPath ??
          container.volumeDevices?.find((device) => device.name === name)?.devicePath
        if (path !== undefined) users.push({ ...user, container: container.name, path })
      }
      // A pod uses its claim even if no container mounts it.
      if (users.at(-1)?.pod !== user.pod) users.push({ ...user, container: '', path: '' })
    }
  }
  return found
}

/** The phase of a claim or a volume. */
export const phaseOf = ({ status }: ApiObject): string => (status as { phase?: string } | undefined)?.phase ?? 'Pending'

/** The claim that a PersistentVolume is bound to or reserved for, as `namespace/name`. '' if there is none. */
export function claimOf({ spec = {} }: ApiObject): string {
  const { claimRef } = spec as { claimRef?: { namespace?: string; name?: string } }
  return claimRef ? `${claimRef.namespace}/${claimRef.name}` : ''
}

/** A PersistentVolume's location, from its CSI, local or hostPath source. */
export function volumeLocation(volume: ApiObject): string {
  const { csi, local, hostPath } = (volume.spec ?? {}) as {
    csi?: { driver: string; volumeHandle: string }
    local?: { path: string }
    hostPath?: { path: string }
  }
  if (csi) return `${csi.driver} ${csi.volumeHandle}`
  return local?.path ?? hostPath?.path ?? ''
}

function entryOf<Value>(map: Map<string, Value[]>, key: string): Value[] {
  let list = map.get(key)
  if (!list) map.set(key, (list = []))
  return list
}
