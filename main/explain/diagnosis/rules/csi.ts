/** Follows a volume that is not provisioned, attached, mounted or released to the driver that should do it. */
import type { CSINode, VolumeAttachment } from '../../../api/generated/types.ts'
import { storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { selectedNodeAnnotation } from '../../../api/kinds/core/volume/volume-match.ts'
import { prose } from '../../../text/marked-text.ts'
import { causedBy, code, evidence, listStep, type Context, type Diagnosis, type Finding } from '../diagnosis.ts'
import { referenceTo, type ApiObject } from '../../objects/object.ts'
import { partsOf } from '../pod-settings.ts'
import { podOf } from '../../objects/relations/pod-template.ts'
import { isKind, type Snapshot, type Stored } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { editStep, logStep, titleOf } from '../wording.ts'
import { socketMismatch } from './csi-sockets.ts'
import { agentCause, agentOn } from './node-agent.ts'

type Claim = Stored<'PersistentVolumeClaim'>

/** Lists a pod's claims, including those of its ephemeral volumes. */
export function claimsOf({ metadata, spec }: Stored<'Pod'>, snapshot: Snapshot): Claim[] {
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) => {
    const claim = ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName
    return (claim && snapshot.get('PersistentVolumeClaim', claim, metadata.namespace)) || []
  })
}

function driverOf(claim: Claim, snapshot: Snapshot): string | undefined {
  const volume = snapshot.get('PersistentVolume', claim.spec?.volumeName ?? '')
  return volume ? volume.spec?.csi?.driver : snapshot.get('StorageClass', storageClassOf(claim))?.provisioner
}

/** Returns the drivers that an object waits for, and the node on which it waits. */
function needsOf(
  object: ApiObject,
  snapshot: Snapshot,
): { drivers: (string | undefined)[]; node?: string | undefined } {
  if (isKind(object, 'PersistentVolumeClaim'))
    return { drivers: [driverOf(object, snapshot)], node: object.metadata.annotations?.[selectedNodeAnnotation] }
  if (isKind(object, 'PersistentVolume')) return { drivers: [object.spec?.csi?.driver] }
  if (!isKind(object, 'Pod')) {
    const { attacher, nodeName } = (object as ApiObject & VolumeAttachment).spec
    return { drivers: [attacher], node: nodeName }
  }
  const inline = (object.spec?.volumes ?? []).map(({ csi }) => csi?.driver)
  return {
    drivers: [...claimsOf(object, snapshot).map((claim) => driverOf(claim, snapshot)), ...inline],
    node: object.spec?.nodeName,
  }
}

const imagesOf = (workload: ApiObject): string[] =>
  (podOf(workload)?.spec?.containers ?? []).map(({ image = '' }) => image)
const hasSidecar = (workload: ApiObject, name: RegExp): boolean =>
  podOf(workload)?.spec?.containers.some(({ image, args = [] }) => name.test(`${image} ${args.join(' ')}`)) ?? false
const mentions = (workload: ApiObject, driver: string): boolean =>
  JSON.stringify(podOf(workload)?.spec).includes(driver)

/**
 * Guesses a driver's workloads, since no field links them. The node plugin has the driver's name in a path, and the
 * controller has the same image.
 */
function workloadsOf(driver: string, all: readonly ApiObject[]): { plugins: ApiObject[]; controllers: ApiObject[] } {
  const plugins = all.filter(
    (each) =>
      mentions(each, `/plugins/${driver}`) ||
      (hasSidecar(each, /registrar|kubelet-registration-path/) && mentions(each, driver)),
  )
  const images = plugins.flatMap(imagesOf).filter((image) => !image.includes('sig-storage/'))
  const controllers = all.filter((each) =>
    hasSidecar(each, /csi-(provisioner|attacher)/)
      ? mentions(each, driver) || imagesOf(each).some((image) => images.includes(image)) || sharesPrefix(each, plugins)
      : each.metadata.name === `${driver.split('/').at(-1)}-provisioner`,
  )
  return { plugins, controllers }
}

/** Checks for related names, such as `ebs-csi-controller` and `ebs-csi-node`. */
function sharesPrefix({ metadata }: ApiObject, others: readonly ApiObject[]): boolean {
  const prefix = (name: string): string => name.replace(/-[^-]*$/, '')
  return others.some(
    (each) => each.metadata.namespace === metadata.namespace && prefix(each.metadata.name) === prefix(metadata.name),
  )
}

function inSockets(pod: Stored<'Pod'>, driver: string, snapshot: Snapshot): Diagnosis | undefined {
  const mismatch = socketMismatch(pod, snapshot)
  return (
    mismatch && {
      origin: pod,
      code: 'wrong-socket',
      reason: 'Wrong socket',
      cause: prose`CSI driver ${code(driver)} does not work, because ${mismatch.why}.`,
      suspects: mismatch.suspects,
      evidence: evidence('Pod', pod.metadata.name),
      next: editStep(mismatch.suspects[0], pod, snapshot, "Make the driver's socket paths match"),
    }
  )
}

function controllerCause(controller: ApiObject, driver: string, context: Context): Diagnosis | undefined {
  const { snapshot } = context
  const pods = snapshot.podsOfWorkload(controller).filter(({ metadata }) => !metadata.deletionTimestamp)
  const replicas = fieldOf(controller, 'spec.replicas')
  if (replicas.value !== '0')
    return (
      pods.map((pod) => inSockets(pod, driver, snapshot)).find(Boolean) ?? causedBy(context, [controller, ...pods], '')
    )
  return {
    origin: controller,
    code: 'scaled-to-zero',
    reason: 'Scaled to zero',
    cause: prose`${titleOf(controller)} is scaled to zero, so driver ${code(driver)} cannot create or attach volumes.`,
    suspects: [replicas],
    evidence: evidence('spec.replicas', 0),
    next: editStep(replicas, controller, snapshot, `Scale the ${controller.kind} to at least one replica`),
  }
}

function isUnregistered(driver: string, node: string, snapshot: Snapshot): boolean {
  const found = snapshot.find({ group: 'storage.k8s.io', kind: 'CSINode', namespace: '', name: node })
  return !!found && !(found as ApiObject & CSINode).spec.drivers?.some(({ name }) => name === driver)
}

function driverCause(
  object: ApiObject,
  own: Finding,
  driver: string,
  node: string | undefined,
  context: Context,
): Diagnosis | undefined {
  const { snapshot } = context
  const all = (['DaemonSet', 'Deployment', 'StatefulSet'] as const).flatMap((kind): readonly ApiObject[] =>
    snapshot.list(kind),
  )
  const { plugins, controllers } = workloadsOf(driver, all)
  const sets = plugins.filter((each) => isKind(each, 'DaemonSet'))
  const agents = sets.flatMap((set) => agentOn(set, node ?? '', snapshot) ?? [])
  // One of several DaemonSets may be meant for this node.
  const meant = agents[0] ? sets.filter((set) => agentOn(set, node ?? '', snapshot)) : sets
  const onNode = [
    ...agents.map((pod) => inSockets(pod, driver, snapshot)),
    ...meant.map((set) =>
      node ? agentCause(set, node, prose`plugin of CSI driver ${code(driver)}`, context) : causedBy(context, [set], ''),
    ),
  ].find(Boolean)
  // The kubelet mounts and unmounts without the controller.
  const needsController = object.kind !== 'Pod' || !(object.metadata.deletionTimestamp || own.code === 'mount')
  const cause =
    onNode ??
    (needsController ? controllers.map((each) => controllerCause(each, driver, context)).find(Boolean) : undefined)
  if (cause) return cause
  const deleted = snapshot.sources
    .writes()
    .filter(({ verb, before, object: id }) => verb === 'deleted' && before && snapshot.find(id) === null)
  const gone = deleted.map(({ before }) => before as ApiObject).filter((each) => each.kind !== 'Pod' && podOf(each))
  const was = workloadsOf(driver, [...all, ...gone])
  const lacksPlugin = node !== undefined && was.plugins.length > 0 && isUnregistered(driver, node, snapshot)
  if (!lacksPlugin && !needsController) return undefined
  const [involved] = lacksPlugin ? was.plugins : was.controllers
  if (!involved) return undefined
  const [pod] = lacksPlugin ? agents : snapshot.podsOfWorkload(involved)
  const isGone = gone.includes(involved)
  // A provisioner that says why it refuses a claim works.
  if (!isGone && snapshot.events(object, /^ProvisioningFailed$/).length > 0) return undefined
  const fault = lacksPlugin
    ? prose`CSI driver ${code(driver)} is not registered on node ${code(node)}`
    : prose`Storage driver ${code(driver)} has not handled the volume`
  return {
    ...own,
    // Pods and attachments meet a missing driver at different steps, and it is one fault.
    ...(lacksPlugin && { code: 'mount' }),
    origin: isGone || !pod ? object : pod,
    values: [driver],
    cause: isGone
      ? prose`${fault}, because ${titleOf(involved)} was deleted.`
      : prose`${fault}, although ${titleOf(involved)} is running. ${own.cause}`,
    suspects: [{ target: referenceTo(workloadOf(involved, snapshot)) }],
    checked: isGone
      ? undefined
      : ["the driver's pod has no known problem", "the driver's containers use the same socket"],
    path: pod && partsOf(pod, snapshot),
    next: pod
      ? logStep(pod, "Read the driver's log")
      : listStep('csinodes', undefined, 'See which drivers the nodes have'),
  }
}

export function storageCause(object: ApiObject, own: Finding, context: Context): Diagnosis | undefined {
  const { drivers, node } = needsOf(object, context.snapshot)
  for (const driver of new Set(drivers)) {
    const cause = driver && driverCause(object, own, driver, node, context)
    if (cause) return cause
  }
  return undefined
}
