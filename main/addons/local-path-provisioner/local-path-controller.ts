import type { Informer } from '../../api/client/contract.ts'
import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../api/client/controller.ts'
import type { WorkQueue } from '../../api/client/work-queue.ts'
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../api/generated/types.ts'
import { storageClassOf } from '../../api/kinds/core/volume/access-modes.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { persistentVolumeClaimKind } from '../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { storageClassKind } from '../../api/kinds/storage/storage-class.ts'
import { quote } from '../../api/machinery/go-text.ts'
import { keyOf, splitKey } from '../../api/machinery/object.ts'
import { isAlreadyExists, isNotFound } from '../../api/machinery/status-error.ts'
import { errorMessage } from '../../kernel/thrown.ts'
import {
  isToBeDeleted,
  shouldProvision,
  selectedNodeAnnotation,
  volumeNameOf,
} from '../shared/external-provisioning.ts'
import { code, prose } from '../../text/marked-text.ts'
import { checkClaim, helperName, helperPod, provisionerName, volumeFor, type HelperAction } from './plan.ts'
import { failureIn, reportFailure } from '../../api/machinery/typed-failure.ts'

const claimPrefix = 'claim '
const volumePrefix = 'volume '

export interface LocalPathOptions {
  /** Where helper pods run; default local-path-storage. */
  readonly namespace?: string
  /** --helper-image. */
  readonly helperImage: string
  /** The event source: `rancher.io/local-path_<pod>_<uuid>`. */
  readonly identity: string
}

/**
 * Provisions node directories as volumes, like Rancher's local-path-provisioner. A helper pod on the node creates and
 * deletes each directory.
 * Not modelled: shared file systems, volume types other than hostPath, the configuration file.
 */
export function localPathController(options: LocalPathOptions): ControllerDefinition {
  return defineController({
    name: 'local-path-provisioner',
    eventSource: `${provisionerName}_${options.identity}`,
    noun: 'persistentvolume',
    workers: 4,
    setUp: (context, queue) => {
      const controller = new LocalPathController(context, queue, options)
      return (key) => controller.sync(key)
    },
  })
}

class LocalPathController {
  readonly #context: ControllerContext
  readonly #namespace: string
  readonly #helperImage: string
  readonly #claims: Informer<PersistentVolumeClaim>
  readonly #volumes: Informer<PersistentVolume>
  readonly #classes: Informer<StorageClass>
  readonly #nodes: Informer<Node>
  readonly #pods: Informer<Pod>
  /** The queue key that each running helper pod serves. */
  readonly #helpers = new Map<string, string>()

  constructor(context: ControllerContext, queue: WorkQueue, options: LocalPathOptions) {
    const { informers } = context
    this.#context = context
    this.#namespace = options.namespace ?? 'local-path-storage'
    this.#helperImage = options.helperImage
    this.#claims = informers.of(persistentVolumeClaimKind)
    this.#volumes = informers.of(persistentVolumeKind)
    this.#classes = informers.of(storageClassKind)
    this.#nodes = informers.of(nodeKind)
    this.#pods = informers.of(podKind, { namespace: this.#namespace })
    const claimSeen = (claim: PersistentVolumeClaim): void => {
      if (shouldProvision(claim, this.#classes.get(undefined, storageClassOf(claim)), provisionerName))
        queue.add(claimPrefix + keyOf(claim))
    }
    const volumeSeen = (volume: PersistentVolume): void => {
      if (isToBeDeleted(volume, provisionerName)) queue.add(volumePrefix + volume.metadata.name)
    }
    const helperSeen = ({ metadata }: Pod): void => {
      const key = this.#helpers.get(metadata.name)
      if (key !== undefined) queue.add(key)
    }
    this.#claims.onChange({ added: claimSeen, updated: claimSeen })
    this.#volumes.onChange({ added: volumeSeen, updated: volumeSeen })
    // Claims may have been seen before their class.
    this.#classes.onChange({ added: () => this.#claims.list().forEach(claimSeen) })
    this.#pods.onChange({ updated: helperSeen, deleted: helperSeen })
  }

  async sync(key: string): Promise<Outcome> {
    if (key.startsWith(volumePrefix)) return this.#delete(key, key.slice(volumePrefix.length))
    const { namespace, name } = splitKey(key.slice(claimPrefix.length))
    const claim = this.#claims.get(namespace, name)
    const storageClass = claim && this.#classes.get(undefined, storageClassOf(claim))
    if (!claim || !storageClass || !shouldProvision(claim, storageClass, provisionerName)) return undefined
    if (this.#volumes.get(undefined, volumeNameOf(claim))) return undefined
    const { events, process } = this.#context
    const selectedNode = claim.metadata.annotations?.[selectedNodeAnnotation]
    if (selectedNode && !this.#nodes.get(undefined, selectedNode)) return this.#clearSelectedNode(claim, selectedNode)
    if (!this.#helpers.has(helperName('create', volumeNameOf(claim))))
      events.event(
        claim,
        'Normal',
        'Provisioning',
        `External provisioner is provisioning volume for claim ${quote(keyOf(claim))}`,
      )
    if (claim.spec?.volumeMode === 'Block') {
      reportFailure(process.kernel.trace, claim.metadata.uid, 'provisioning', { reason: 'volume-mode' })
      events.event(
        claim,
        'Warning',
        'ProvisioningFailed',
        `${provisionerName} does not support block volume provisioning`,
      )
      return undefined
    }
    try {
      checkClaim(claim)
      const nodeName = claim.metadata.annotations![selectedNodeAnnotation]!
      const node = this.#nodes.get(undefined, nodeName)
      if (!node) throw new Error(`failed to get target node: node ${quote(nodeName)} not found`)
      const volume = volumeFor(claim, storageClass, node)
      this.#context.because(
        key,
        'PersistentVolume',
        () =>
          prose`claim ${code(claim.metadata.name)} requests ${claim.spec?.resources?.requests?.['storage']} on ${code(nodeName)}`,
      )
      if (!(await this.#runHelperPod('create', volume, nodeName, key))) return undefined
      await this.#create(volume)
      this.#helpers.delete(helperName('create', volume.metadata.name))
      events.event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`)
      await this.#deleteHelperPod('create', volume)
    } catch (error) {
      const failure = failureIn(error, 'provisioning') ?? { reason: 'other' }
      reportFailure(process.kernel.trace, claim.metadata.uid, 'provisioning', failure)
      events.event(
        claim,
        'Warning',
        'ProvisioningFailed',
        `failed to provision volume with StorageClass ${quote(storageClass.metadata.name)}: ${errorMessage(error)}`,
      )
      throw error
    }
    return undefined
  }

  /** The selected node no longer exists, so the scheduler must pick another. */
  async #clearSelectedNode(claim: PersistentVolumeClaim, nodeName: string): Promise<Outcome> {
    const { client, events } = this.#context
    const { name, namespace, uid, resourceVersion } = claim.metadata
    events.event(claim, 'Warning', 'ProvisioningFailed', `node ${quote(nodeName)} not found`)
    await client.patch(persistentVolumeClaimKind, name, namespace, 'merge', {
      metadata: { uid, resourceVersion, annotations: { [selectedNodeAnnotation]: null } },
    })
    return undefined
  }

  async #create(volume: PersistentVolume): Promise<void> {
    try {
      await this.#context.client.create(persistentVolumeKind, volume)
    } catch (error) {
      if (!isAlreadyExists(error)) throw error
    }
  }

  async #delete(key: string, name: string): Promise<Outcome> {
    const volume = this.#volumes.get(undefined, name)
    if (!volume || !isToBeDeleted(volume, provisionerName) || volume.metadata.deletionTimestamp) return undefined
    const { client, events } = this.#context
    try {
      const nodeName = volume.metadata.annotations?.['local.path.provisioner/selected-node'] ?? ''
      // A deleted node has no directory left to clean up.
      if (this.#nodes.get(undefined, nodeName) && !(await this.#runHelperPod('delete', volume, nodeName, key)))
        return undefined
      this.#context.because(
        key,
        'PersistentVolume',
        () => 'the volume’s claim is gone, and the reclaim policy is Delete',
      )
      await client.delete(persistentVolumeKind, name).catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
      this.#helpers.delete(helperName('delete', name))
      await this.#deleteHelperPod('delete', volume)
    } catch (error) {
      events.event(volume, 'Warning', 'VolumeFailedDelete', errorMessage(error))
      throw error
    }
    return undefined
  }

  /** Runs a helper pod on the node, and returns whether it has succeeded. `key` is requeued when the pod finishes. */
  async #runHelperPod(action: HelperAction, volume: PersistentVolume, nodeName: string, key: string): Promise<boolean> {
    const name = helperName(action, volume.metadata.name)
    const first = !this.#helpers.has(name)
    this.#helpers.set(name, key)
    const pod = this.#pods.get(this.#namespace, name)
    this.#context.because(key, 'Pod', () =>
      pod
        ? 'the helper pod has ended'
        : prose`a helper pod is needed to ${action} the volume’s directory on ${code(nodeName)}`,
    )
    if (pod?.metadata.deletionTimestamp) return false
    if (pod?.status?.phase === 'Succeeded') return true
    if (pod?.status?.phase === 'Failed') {
      await this.#deleteHelperPod(action, volume)
      throw new Error(`failed to ${action} volume ${volume.metadata.name}: create process timeout after 120 seconds`)
    }
    if (pod && !first) return false
    try {
      await this.#context.client.create(
        podKind,
        helperPod(action, volume, nodeName, this.#namespace, this.#helperImage),
      )
    } catch (error) {
      if (!isAlreadyExists(error)) throw error
    }
    return false
  }

  async #deleteHelperPod(action: HelperAction, volume: PersistentVolume): Promise<void> {
    await this.#context.client
      .delete(podKind, helperName(action, volume.metadata.name), this.#namespace)
      .catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
  }
}
