/** What an object waits for that a lab lacks, and what Orrery offers. Problems and the terminal's hints both read it. */
import type { RemedyAddon } from '../../../../preload/contract/addons.ts'
import type { CauseCode } from '../../../../preload/contract/cause-codes.ts'
import { storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { conditionsOf } from '../../objects/health.ts'
import { gatewayGroup, type ApiObject } from '../../objects/object.ts'
import { typeOf, type TypeName } from '../../objects/relations/object-reader.ts'
import { code, condition } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { placeholderOperatorsOf } from './operators.ts'

/** It follows from the present objects alone, so the order in which they were created does not matter. */
export interface Remedy {
  /** A code, a label, and a sentence on what is missing. They make a finding if no rule has one. */
  readonly code: CauseCode
  readonly reason: string
  readonly lack: Prose
  /** Whole sentences. */
  readonly offer: Prose
  /** Enabling it is all that the user has to do. */
  readonly addon?: RemedyAddon | undefined
  /** Objects with the same key are one problem. */
  readonly key?: string | undefined
}

type Row<T = ApiObject> = (object: T, snapshot: Snapshot) => Remedy | undefined

const enable = (addon: RemedyAddon): Prose =>
  prose`Enable the add-on ${code(addon)} in Settings, or with ${code(`orrery addon enable LAB ${addon}`)}.`
const byAddon = (reason: string, lack: string, addon: RemedyAddon): Remedy => ({
  code: 'no-controller',
  reason,
  lack,
  addon,
  offer: enable(addon),
})

/** Whether a workload has such an image. One that is broken has a finding of its own, and needs no add-on. */
function isInstalled(image: RegExp, snapshot: Snapshot): boolean {
  return (['Deployment', 'StatefulSet', 'DaemonSet'] as const).some(
    (kind) =>
      !snapshot.knows(kind) ||
      snapshot
        .list(kind)
        .some(({ spec }) => spec?.template.spec?.containers.some((each) => image.test(each.image ?? ''))),
  )
}

function loadBalancer(snapshot: Snapshot): Remedy | undefined {
  const hasCloud = snapshot.list('Node').some(({ spec }) => spec?.providerID)
  if (hasCloud || isInstalled(/metallb\/controller/, snapshot)) return undefined
  return byAddon(
    'External IP pending',
    'This lab has no load balancer to assign external IP addresses.',
    'load-balancer',
  )
}

const awaitsAddress = ({ spec, status }: Stored<'Service'>): boolean =>
  spec?.type === 'LoadBalancer' && !spec.loadBalancerClass && !status?.loadBalancer?.ingress?.length

const ofService: Row<Stored<'Service'>> = (service, snapshot) =>
  awaitsAddress(service) ? loadBalancer(snapshot) : undefined

const ofIngress: Row<Stored<'Ingress'>> = ({ spec, status }, snapshot) => {
  if (status?.loadBalancer?.ingress?.length || !snapshot.knows('IngressClass')) return undefined
  const wanted = spec?.ingressClassName ?? 'nginx'
  const hasNginx = isInstalled(/ingress-nginx\/controller/, snapshot)
  if (hasNginx || isInstalled(/(?:^|\/)traefik[:@]/, snapshot)) {
    // A published controller copies its own Service's address.
    const isProxy = ({ metadata }: ApiObject): boolean => /ingress-nginx-controller|traefik/.test(metadata.name)
    if (snapshot.list('Service').some((each) => isProxy(each) && awaitsAddress(each))) return loadBalancer(snapshot)
    if (hasNginx || spec?.ingressClassName !== 'nginx') return undefined
  }
  const remedy = byAddon('No address', 'This lab has no Ingress controller that serves this Ingress.', 'ingress')
  if (wanted === 'nginx') return remedy
  return { ...remedy, addon: undefined, offer: prose`${remedy.offer} Then use its IngressClass, ${code('nginx')}.` }
}

const isAccepted = (object: ApiObject): boolean =>
  conditionsOf(object).some(({ type, status }) => type === 'Accepted' && status !== 'Unknown')

function gatewayController(isOwn: boolean, snapshot: Snapshot): Remedy | undefined {
  if (isInstalled(/envoyproxy\/gateway|nginx-gateway-fabric|(?:^|\/)traefik[:@]/, snapshot)) return undefined
  const remedy = byAddon('No controller', 'This lab has no Gateway controller for this GatewayClass.', 'gateway-api')
  const isEnabled = isInstalled(/orrery\/gateway-controller/, snapshot)
  if (isOwn) return isEnabled ? undefined : remedy
  const use = prose`the GatewayClass ${code('orrery')}`
  const offer = isEnabled ? prose`Use ${use}, which the add-on serves.` : prose`${remedy.offer} Then use ${use}.`
  return { ...remedy, addon: undefined, offer }
}

const ofGatewayClass: Row = (gatewayClass, snapshot) => {
  const { controllerName } = gatewayClass.spec as { controllerName?: string }
  if (isAccepted(gatewayClass)) return undefined
  return gatewayController(
    /^(?:orrery\.example|kind\.sigs\.k8s\.io)\/gateway-controller$/.test(controllerName ?? ''),
    snapshot,
  )
}

const ofGateway: Row = (gateway, snapshot) => {
  if (condition(gateway, 'Programmed', 'False')?.reason === 'AddressNotAssigned') return loadBalancer(snapshot)
  if (isAccepted(gateway)) return undefined
  const name = (gateway.spec as { gatewayClassName?: string }).gatewayClassName
  const own = snapshot.listOther(gatewayGroup, 'GatewayClass')?.find(({ metadata }) => metadata.name === name)
  if (!own && name === 'cloud-provider-kind') {
    const offer = prose`Run ${code(name)} in the terminal to add that GatewayClass.`
    return {
      ...byAddon('No controller', 'This lab has no Gateway controller for this GatewayClass.', 'gateway-api'),
      addon: undefined,
      offer,
    }
  }
  return own ? ofGatewayClass(own, snapshot) : gatewayController(name === 'orrery', snapshot)
}

const ofVolumeSnapshot: Row = ({ status }, snapshot) =>
  (status as { readyToUse?: boolean } | undefined)?.readyToUse || isInstalled(/snapshot-controller/, snapshot)
    ? undefined
    : byAddon('No controller', 'This lab has no snapshot controller, so no snapshot is taken.', 'volume-snapshots')

/** Well-known provisioners of clouds and storage systems. Any other name may be a typo. */
const foreignProvisioner = /aws|azure|gce|gke|vsphere|cinder|ceph|longhorn|openebs|portworx|nfs|smb|minikube/

const ofClaim: Row<Stored<'PersistentVolumeClaim'>> = (claim, snapshot) => {
  if (claim.spec?.volumeName || !snapshot.knows('StorageClass')) return undefined
  const name = storageClassOf(claim)
  const { provisioner } = snapshot.get('StorageClass', name) ?? {}
  // Without a provisioner, the claim may be meant for a volume that the user made.
  const hasVolumes = snapshot.list('PersistentVolume').some((volume) => storageClassOf(volume) === name)
  if (!provisioner && (hasVolumes || claim.spec?.storageClassName === '')) return undefined
  const missing = {
    code: 'claim-pending' as const,
    reason: 'Claim pending',
    lack: 'This lab has no provisioner for the claim.',
  }
  if (provisioner ? provisioner === 'disk.csi.orrery' : name === 'disk')
    return isInstalled(/disk-csi-driver/, snapshot)
      ? undefined
      : byAddon(missing.reason, missing.lack, 'volume-snapshots')
  const local = snapshot.list('StorageClass').find((each) => each.provisioner === 'rancher.io/local-path')
  const hasLocal = isInstalled(/local-path-provisioner/, snapshot)
  const install = prose`run ${code('minikube addons enable storage-provisioner-rancher')} on a node. That installs a provisioner, with the default StorageClass ${code('local-path')}`
  if (provisioner && foreignProvisioner.test(provisioner)) {
    const instead =
      local && hasLocal
        ? prose`Use the StorageClass ${code(local.metadata.name)} instead`
        : prose`To get another one, ${install}`
    return { ...missing, offer: prose`Orrery does not simulate the provisioner ${code(provisioner)}. ${instead}.` }
  }
  const isLocal = provisioner ? provisioner === 'rancher.io/local-path' : snapshot.list('StorageClass').length === 0
  return isLocal && !hasLocal
    ? { ...missing, offer: prose`Create a PersistentVolume yourself, or ${install}.` }
    : undefined
}

const ofAutoscaler: Row = (autoscaler, snapshot) => {
  const type = /^FailedGet(\w+)Metric$/.exec(condition(autoscaler, 'ScalingActive', 'False')?.reason ?? '')?.[1]
  const apis = snapshot.listOther('apiregistration.k8s.io', 'APIService')
  if (!type || !apis) return undefined
  const isResource = type.endsWith('Resource')
  const adapterGroup = type === 'External' ? 'external.metrics.k8s.io' : 'custom.metrics.k8s.io'
  const group = isResource ? 'metrics.k8s.io' : adapterGroup
  if (apis.some(({ metadata }) => metadata.name.replace(/^\w+\./, '') === group)) return undefined
  return {
    code: 'no-metrics',
    reason: 'No metrics',
    lack: prose`Nothing in this lab serves the metrics API ${code(group)}.`,
    offer: isResource
      ? prose`Install metrics-server from its published manifest, or with ${code('minikube addons enable metrics-server')} on a node.`
      : 'Orrery does not simulate metrics adapters. Scale on CPU or memory instead.',
  }
}

const ofCustomResource: Row = (object, snapshot) => {
  const [image] = placeholderOperatorsOf(object, snapshot)
  if (image === undefined) return undefined
  return {
    code: 'not-simulated',
    reason: 'Operator not simulated',
    lack: prose`Nothing acts on this ${object.kind}, because its operator ${code(image)} runs as a placeholder.`,
    offer: "Orrery does not simulate that operator. Create the operator's objects yourself, or use a real cluster.",
    key: `placeholder ${image}`,
  }
}

const rows: Readonly<Record<TypeName, Row<never> | undefined>> = {
  Service: ofService,
  'Ingress.networking.k8s.io': ofIngress,
  'GatewayClass.gateway.networking.k8s.io': ofGatewayClass,
  'Gateway.gateway.networking.k8s.io': ofGateway,
  'VolumeSnapshot.snapshot.storage.k8s.io': ofVolumeSnapshot,
  PersistentVolumeClaim: ofClaim,
  'HorizontalPodAutoscaler.autoscaling': ofAutoscaler,
}

/** The types that have a row. Any custom resource can also wait for a placeholder. */
export const remedyTypes: readonly TypeName[] = Object.keys(rows)

/** Always undefined on a real cluster, and in the past. */
export function remedyOf(object: ApiObject, snapshot: Snapshot): Remedy | undefined {
  const row = rows[typeOf(object)] as Row | undefined
  if ((!row && !object.apiVersion.includes('.')) || object.metadata.deletionTimestamp || !snapshot.sources.lab())
    return undefined
  return (row ?? ofCustomResource)(object, snapshot)
}
