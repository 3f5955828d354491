import type {
  CSINode,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../api/generated/types.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import {
  csiAccessMode,
  type CsiMethods,
  type CsiVolume,
  type Labels,
  type VolumeCapability,
} from '../../../api/contracts/csi.ts'
import { provisionedByAnnotation, volumeNameOf } from '../../shared/external-provisioning.ts'

const ownPrefix = 'csi.storage.k8s.io/'
const fsTypeKey = `${ownPrefix}fstype`
/** StorageClass parameters that the sidecars consume and do not pass to the driver. */
const secretUses = [
  'provisioner',
  'controller-publish',
  'node-stage',
  'node-publish',
  'controller-expand',
  'node-expand',
] as const
const ownKeys: ReadonlySet<string> = new Set([
  fsTypeKey,
  ...secretUses.flatMap((use) => [`${ownPrefix}${use}-secret-name`, `${ownPrefix}${use}-secret-namespace`]),
])
export const provisionerFinalizer = 'external-provisioner.volume.kubernetes.io/finalizer'
const identityKey = 'storage.kubernetes.io/csiProvisionerIdentity'

type CreateVolume = CsiMethods['CreateVolume'][0]

/** Applies the default file system to a StorageClass that specifies none. */
export function withFileSystem(storageClass: StorageClass, fsType: string): StorageClass {
  return fsType === ''
    ? storageClass
    : { ...storageClass, parameters: { [fsTypeKey]: fsType, ...storageClass.parameters } }
}

/** The secret that a StorageClass names for one operation, with claim and volume placeholders expanded. */
function secretFor(
  use: (typeof secretUses)[number],
  storageClass: StorageClass,
  claim: PersistentVolumeClaim,
): { readonly name: string; readonly namespace: string } | undefined {
  const part = (key: string): string | undefined =>
    storageClass.parameters?.[`${ownPrefix}${use}-secret-${key}`]?.replace(
      /\$\{([^}]+)\}/g,
      (whole, variable: string) => {
        const annotation = /^pvc\.annotations\['(.+)'\]$/.exec(variable)?.[1]
        if (annotation !== undefined) return claim.metadata.annotations?.[annotation] ?? whole
        return (
          {
            'pv.name': volumeNameOf(claim),
            'pvc.name': claim.metadata.name,
            'pvc.namespace': claim.metadata.namespace,
          }[variable] ?? whole
        )
      },
    )
  const [name, namespace] = [part('name'), part('namespace')]
  return name === undefined || namespace === undefined ? undefined : { name, namespace }
}

function secretReferences(
  storageClass: StorageClass,
  claim: PersistentVolumeClaim,
): Record<string, { readonly name: string; readonly namespace: string }> {
  const named = secretUses.slice(1).flatMap((use) => {
    const secret = secretFor(use, storageClass, claim)
    return secret
      ? [[`${use.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}SecretRef`, secret] as const]
      : []
  })
  return Object.fromEntries(named)
}

/** The CreateVolume request. Throws for unknown reserved parameters. */
export function createRequest(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  singleNodeMultiWriter: boolean,
): CreateVolume {
  const { spec = {} } = claim
  const parameters: Record<string, string> = {}
  for (const [key, value] of Object.entries(storageClass.parameters ?? {})) {
    if (!key.startsWith(ownPrefix)) parameters[key] = value
    else if (!ownKeys.has(key))
      throw new Error(`found unknown parameter key ${quote(key)} with reserved namespace ${ownPrefix}`)
  }
  const mount =
    spec.volumeMode === 'Block'
      ? {}
      : { mount: { fsType: storageClass.parameters?.[fsTypeKey] ?? '', mountFlags: storageClass.mountOptions ?? [] } }
  const modes = spec.accessModes ?? []
  const volumeCapabilities = modes.map((mode): VolumeCapability => ({
    accessMode: csiAccessMode([mode], singleNodeMultiWriter),
    ...mount,
  }))
  const limit = spec.resources?.limits?.['storage']
  return {
    name: volumeNameOf(claim),
    capacityRange: {
      requiredBytes: quantityValue(spec.resources?.requests?.['storage']),
      ...(limit ? { limitBytes: quantityValue(limit) } : {}),
    },
    volumeCapabilities,
    parameters,
  }
}

/** The topology requirement: any node of the driver, preferring the selected node. */
export function accessibility(
  driver: string,
  nodes: readonly Node[],
  csiNodes: readonly CSINode[],
  selectedNode: string | undefined,
): CreateVolume['accessibility'] {
  const topologyOf = (node: Node): Labels | undefined => {
    const keys =
      csiNodes
        .find(({ metadata }) => metadata.name === node.metadata.name)
        ?.spec.drivers.find(({ name }) => name === driver)?.topologyKeys ?? []
    if (keys.length === 0 || keys.some((key) => node.metadata.labels?.[key] === undefined)) return undefined
    return Object.fromEntries(keys.map((key) => [key, node.metadata.labels![key]!]))
  }
  const distinct = new Map(
    nodes
      .map(topologyOf)
      .filter((topology) => topology !== undefined)
      .map((topology) => [JSON.stringify(topology), topology]),
  )
  const selected = nodes.find(({ metadata }) => metadata.name === selectedNode)
  const first = selected && topologyOf(selected)
  if (selectedNode !== undefined && !first)
    throw new Error(`error generating accessibility requirements: no topology key found for node ${selectedNode}`)
  const requisite = [...distinct.values()]
  return {
    requisite,
    preferred: first
      ? [first, ...requisite.filter((topology) => JSON.stringify(topology) !== JSON.stringify(first))]
      : requisite,
  }
}

/** The PersistentVolume for a CreateVolume response. */
export function volumeOf(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  driver: string,
  identity: string,
  made: CsiVolume,
): PersistentVolume {
  const { namespace, name, uid, resourceVersion } = claim.metadata
  const { spec = {} } = claim
  const { reclaimPolicy = 'Delete' } = storageClass
  const fsType = storageClass.parameters?.[fsTypeKey]
  const deletion = secretFor('provisioner', storageClass, claim)
  const terms = (made.accessibleTopology ?? []).map((topology) => ({
    matchExpressions: Object.keys(topology)
      .sort()
      .map((key) => ({ key, operator: 'In', values: [topology[key]!] })),
  }))
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: volumeNameOf(claim),
      annotations: {
        [provisionedByAnnotation]: driver,
        'volume.kubernetes.io/provisioner-deletion-secret-name': deletion?.name ?? '',
        'volume.kubernetes.io/provisioner-deletion-secret-namespace': deletion?.namespace ?? '',
      },
      ...(reclaimPolicy === 'Delete' ? { finalizers: [provisionerFinalizer] } : {}),
    },
    spec: {
      accessModes: spec.accessModes ?? [],
      capacity: {
        storage: binaryQuantity(
          made.capacityBytes > 0 ? made.capacityBytes : quantityValue(spec.resources?.requests?.['storage']),
        ),
      },
      claimRef: {
        kind: 'PersistentVolumeClaim',
        apiVersion: 'v1',
        namespace: namespace!,
        name,
        uid: uid!,
        ...(resourceVersion ? { resourceVersion } : {}),
      },
      csi: {
        driver,
        volumeHandle: made.volumeId,
        ...(spec.volumeMode !== 'Block' && fsType ? { fsType } : {}),
        ...secretReferences(storageClass, claim),
        volumeAttributes: { ...made.volumeContext, [identityKey]: identity },
      },
      ...(terms.length > 0 ? { nodeAffinity: { required: { nodeSelectorTerms: terms } } } : {}),
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: storageClass.metadata.name,
      ...(storageClass.mountOptions ? { mountOptions: storageClass.mountOptions } : {}),
      ...(spec.volumeAttributesClassName ? { volumeAttributesClassName: spec.volumeAttributesClassName } : {}),
      volumeMode: spec.volumeMode ?? 'Filesystem',
    },
  }
}

/** Formats bytes with the largest binary suffix that gives a whole number, such as `1Gi`. */
export function binaryQuantity(bytes: number): string {
  let [amount, unit] = [bytes, 0]
  while (amount > 0 && amount % 1024 === 0 && unit < 5) [amount, unit] = [amount / 1024, unit + 1]
  return `${amount}${['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi'][unit]}`
}
