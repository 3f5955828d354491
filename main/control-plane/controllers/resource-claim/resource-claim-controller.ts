import type { Informer } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type {
  ObjectMeta,
  Pod,
  PodResourceClaim,
  ResourceClaim,
  ResourceClaimTemplate,
} from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { resourceClaimTemplateKind } from '../../../api/kinds/resource/resource-claim-template.ts'
import { resourceClaimKind } from '../../../api/kinds/resource/resource-claim.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { tally, type Counter } from '../../../api/machinery/metrics/metric-set.ts'
import {
  hasFinalizer,
  isControlledBy,
  keyOf,
  objectKey,
  splitKey,
  withoutFinalizer,
} from '../../../api/machinery/object.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { OwnWrites } from '../framework/own-writes.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'
import { code, prose } from '../../../text/marked-text.ts'

const podClaimAnnotation = 'resource.kubernetes.io/pod-claim-name'
const extendedClaimAnnotation = 'resource.kubernetes.io/extended-resource-claim'
const finalizer = 'resource.kubernetes.io/delete-protection'
const podPrefix = 'pod '
const claimPrefix = 'claim '
const byOwner = 'owner'
const byTemplate = 'resource claim template'
const byClaim = 'resource claim'
const reservationsMax = 256
/** Leaves space for a hyphen and five random characters. */
const generatedLengthMax = 57

/**
 * Creates pods' ResourceClaims from templates and records their names in the pod status. Removes the reservations of
 * finished pods, and deallocates unreserved claims. Follows pkg/controller/resourceclaim.
 */
export const resourceClaimController = defineController({
  name: 'resourceclaim-controller',
  eventSource: 'resource_claim',
  noun: 'resourceclaim',
  queueName: 'resource_claim',
  workers: 50,
  setUp: (context, queue) => {
    const controller = new ResourceClaimController(context, queue)
    return (key) => controller.sync(key)
  },
})

class ResourceClaimController {
  readonly #context: ControllerContext
  readonly #pods: Informer<Pod>
  readonly #claims: Informer<ResourceClaim>
  readonly #templates: Informer<ResourceClaimTemplate>
  readonly #ownClaims: OwnWrites<ResourceClaim>
  readonly #creations: Counter
  /**
   * Created claims that are not in the cache yet, by pod UID and claim name. With generateName, the API server would
   * accept a duplicate.
   */
  readonly #made = new Map<string, ResourceClaim>()

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { informers } = context
    this.#context = context
    this.#pods = informers.of(podKind)
    this.#claims = informers.of(resourceClaimKind)
    this.#templates = informers.of(resourceClaimTemplateKind)
    this.#ownClaims = new OwnWrites(this.#claims)
    this.#creations = context.metrics.counter(
      'resourceclaim_controller_creates_total',
      'ALPHA',
      'Attempts to create a ResourceClaim',
    )
    const help =
      "Number of ResourceClaims, categorized by allocation status, admin access, and source. Source can be 'resource_claim_template' (created from a template), 'extended_resource' (extended resources), or empty (manually created by a user)."
    context.metrics.gauge('resourceclaim_controller_resource_claims', 'ALPHA', help, () =>
      tally(this.#claims.list(), (claim) => ({
        allocated: String(claim.status?.allocation !== undefined),
        admin_access: wantsAdminAccess(claim),
        source: sourceOf(claim),
      })),
    )
    this.#claims.addIndex(byOwner, ({ metadata }) =>
      (metadata.ownerReferences ?? []).flatMap(({ uid, controller }) => (controller ? [uid] : [])),
    )
    this.#pods.addIndex(byTemplate, ({ metadata, spec }) =>
      (spec?.resourceClaims ?? []).flatMap(({ resourceClaimTemplateName: name }) =>
        name ? [objectKey(metadata.namespace, name)] : [],
      ),
    )
    this.#pods.addIndex(byClaim, (pod) => claimNamesOf(pod).map((name) => objectKey(pod.metadata.namespace, name)))
    const addPod = (pod: Pod): void => {
      if (!pod.spec?.resourceClaims?.length && !pod.status?.extendedResourceClaimStatus) return
      queue.add(podPrefix + keyOf(pod))
      if (isDone(pod))
        for (const name of claimNamesOf(pod)) queue.add(claimPrefix + objectKey(pod.metadata.namespace, name))
    }
    const goneWith = (pod: Pod): void => {
      for (const name of claimNamesOf(pod)) queue.add(claimPrefix + objectKey(pod.metadata.namespace, name))
      for (const claim of pod.spec?.resourceClaims ?? []) this.#made.delete(`${pod.metadata.uid}/${claim.name}`)
    }
    const addClaim = (claim: ResourceClaim): void => {
      for (const pod of this.#pods.byIndex(byClaim, keyOf(claim)))
        if (pod.spec?.nodeName) queue.add(podPrefix + keyOf(pod))
      if (claim.status?.reservedFor?.length || claim.metadata.deletionTimestamp || hasFinalizer(claim, finalizer))
        queue.add(claimPrefix + keyOf(claim))
    }
    this.#pods.onChange({ added: addPod, updated: addPod, deleted: goneWith })
    this.#claims.onChange({
      added: addClaim,
      updated: addClaim,
      deleted: ({ metadata }) => {
        for (const [id, made] of this.#made) if (made.metadata.uid === metadata.uid) this.#made.delete(id)
        const owner = metadata.ownerReferences?.find(({ controller, kind }) => controller && kind === 'Pod')
        if (owner) queue.add(podPrefix + objectKey(metadata.namespace, owner.name))
      },
    })
    this.#templates.onChange({ added: (template) => this.#pods.byIndex(byTemplate, keyOf(template)).forEach(addPod) })
  }

  async sync(key: string): Promise<Outcome> {
    if (key.startsWith(podPrefix)) await this.#syncPod(key.slice(podPrefix.length))
    else await this.#syncClaim(key.slice(claimPrefix.length))
    return undefined
  }

  async #syncPod(key: string): Promise<void> {
    const { client, events } = this.#context
    const { namespace, name } = splitKey(key)
    const pod = this.#pods.get(namespace, name)
    if (!pod || pod.metadata.deletionTimestamp || isDone(pod)) return
    const names: { name: string; resourceClaimName: string }[] = []
    for (const each of pod.spec?.resourceClaims ?? []) {
      if (!each.resourceClaimTemplateName) continue
      try {
        names.push({ name: each.name, resourceClaimName: (await this.#claimFor(pod, each)).metadata.name })
      } catch (error) {
        events.event(
          pod,
          'Warning',
          'FailedResourceClaimCreation',
          `PodResourceClaim ${each.name}: ${errorMessage(error)}`,
        )
        throw new Error(`pod claim ${each.name}: ${errorMessage(error)}`)
      }
    }
    const known = pod.status?.resourceClaimStatuses ?? []
    if (
      !names.every((each) =>
        known.some((status) => status.name === each.name && status.resourceClaimName === each.resourceClaimName),
      )
    ) {
      const status = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name, namespace, uid: pod.metadata.uid },
        status: { resourceClaimStatuses: names },
      }
      this.#context.because(podPrefix + key, 'Pod', () => `the pod has ${counted(names.length, 'generated claim')}`)
      await client.patch(podKind, name, namespace, 'apply', status, {
        subresource: 'status',
        fieldManager: 'ResourceClaimController',
        force: true,
      })
    }
    if (pod.spec?.nodeName) await this.#reserve(pod)
  }

  /** Reserves the claims of a pod that bypassed the scheduler. */
  async #reserve(pod: Pod): Promise<void> {
    const { name, namespace, uid } = pod.metadata
    for (const claimName of claimNamesOf(pod)) {
      const claim = this.#ownClaims.get(namespace, claimName)
      const reservedFor = claim?.status?.reservedFor ?? []
      if (
        !claim?.status?.allocation ||
        reservedFor.some((each) => each.uid === uid) ||
        reservedFor.length >= reservationsMax
      )
        continue
      const status = { ...claim.status, reservedFor: [...reservedFor, { resource: 'pods', name, uid: uid! }] }
      this.#context.because(
        podPrefix + keyOf(pod),
        'ResourceClaim',
        () => prose`Pod ${code(name)} got its node without the scheduler`,
      )
      this.#ownClaims.wrote(
        await this.#context.client.update(resourceClaimKind, { ...claim, status }, { subresource: 'status' }),
      )
    }
  }

  /** Finds or creates the ResourceClaim for one of the pod's templated claims. */
  async #claimFor(pod: Pod, { name, resourceClaimTemplateName }: PodResourceClaim): Promise<ResourceClaim> {
    const { namespace, uid } = pod.metadata
    const mine = (claim: ResourceClaim): boolean =>
      isControlledBy(claim, pod) && claim.metadata.annotations?.[podClaimAnnotation] === name
    const present = this.#claims.byIndex(byOwner, uid!).find(mine)
    const id = `${uid}/${name}`
    if (present) {
      this.#made.delete(id)
      return present
    }
    const made = this.#made.get(id)
    if (made) return made
    const template = this.#templates.get(namespace, resourceClaimTemplateName!)
    if (!template) {
      this.#context.decided(podPrefix + keyOf(pod), {
        type: 'waits',
        object: objectKeyOf('Pod', pod),
        saw: prose`ResourceClaimTemplate ${code(resourceClaimTemplateName)} does not exist`,
        action: prose`creates no claim for Pod ${code(pod.metadata.name)}`,
        awaits: [`ResourceClaimTemplate/${namespace}/${resourceClaimTemplateName}`],
        isFault: true,
      })
      throw new Error(
        `resource claim template ${quote(resourceClaimTemplateName!)}: resourceclaimtemplate.resource.k8s.io ${quote(resourceClaimTemplateName!)} not found`,
      )
    }
    const { labels, annotations } = (template.spec.metadata ?? {}) as Partial<ObjectMeta>
    const metadata = {
      generateName: generateNameOf(pod.metadata.name, name),
      namespace: namespace!,
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: pod.metadata.name, uid: uid!, controller: true }],
      annotations: { ...annotations, [podClaimAnnotation]: name },
      ...(labels ? { labels } : {}),
    } as unknown as ObjectMeta
    const wanted: ResourceClaim = {
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceClaim',
      metadata,
      spec: template.spec.spec,
    }
    this.#context.because(
      podPrefix + keyOf(pod),
      'ResourceClaim',
      () => prose`Pod ${code(pod.metadata.name)} asks for a claim from template ${code(resourceClaimTemplateName)}`,
    )
    let status = 'failure'
    try {
      const created = await this.#context.client.create(resourceClaimKind, wanted)
      status = 'success'
      this.#made.set(id, created)
      return created
    } finally {
      this.#creations.add({ status, admin_access: wantsAdminAccess(wanted) })
    }
  }

  async #syncClaim(key: string): Promise<void> {
    const { client } = this.#context
    const { namespace, name } = splitKey(key)
    let claim = this.#ownClaims.get(namespace, name)
    if (!claim) return
    const reserved = claim.status?.reservedFor ?? []
    const valid: (typeof reserved)[number][] = []
    for (const each of reserved)
      if (each.apiGroup || each.resource !== 'pods' || (await this.#stillUses(namespace, each.name, each.uid)))
        valid.push(each)
    const owner = claim.metadata.ownerReferences?.find(({ controller, kind }) => controller && kind === 'Pod')
    // A claim that was never reserved may be in the middle of allocation: the scheduler adds the finalizer first.
    const isOver =
      valid.length === 0 &&
      (reserved.length > 0 || claim.metadata.deletionTimestamp !== undefined) &&
      hasFinalizer(claim, finalizer)
    this.#context.because(
      claimPrefix + key,
      'ResourceClaim',
      () => `the claim is in use by ${counted(valid.length, 'pod')}`,
    )
    const freed = isOver && claim.status?.allocation !== undefined
    if (valid.length < reserved.length || freed) {
      const { reservedFor: _, allocation, ...rest } = claim.status ?? {}
      const status = {
        ...rest,
        ...(valid.length > 0 ? { reservedFor: valid } : {}),
        ...(allocation && !freed ? { allocation } : {}),
      }
      claim = this.#ownClaims.wrote(
        await client.update(resourceClaimKind, { ...claim, status }, { subresource: 'status' }),
      )
    }
    // The claim is deallocated, so the finalizer is no longer needed.
    if (isOver)
      claim = this.#ownClaims.wrote(await client.update(resourceClaimKind, withoutFinalizer(claim, finalizer)))
    if (!owner || valid.length > 0 || claim.metadata.deletionTimestamp) return
    const pod = this.#pods.get(namespace, owner.name)
    // A generated claim is deleted when its pod finishes, even if the pod object remains.
    if (pod && (pod.metadata.uid !== owner.uid || isDone(pod))) {
      await client.delete(resourceClaimKind, name, namespace).catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
    }
  }

  /** Whether the pod exists and has not finished. Reads from the API server on a cache miss. */
  async #stillUses(namespace: string, name: string, uid: string): Promise<boolean> {
    const cached = this.#pods.get(namespace, name)
    if (cached?.metadata.uid === uid) return !isDone(cached)
    try {
      const pod = await this.#context.client.get(podKind, name, namespace)
      return pod.metadata.uid === uid && !isDone(pod)
    } catch (error) {
      if (isNotFound(error)) return false
      throw error
    }
  }
}

function wantsAdminAccess({ spec }: ResourceClaim): string {
  return String(spec?.devices?.requests?.some(({ exactly }) => exactly?.adminAccess) ?? false)
}

function sourceOf({ metadata: { annotations } }: ResourceClaim): string {
  if (annotations?.[extendedClaimAnnotation] === 'true') return 'extended_resource'
  return annotations?.[podClaimAnnotation] ? 'resource_claim_template' : ''
}

/** Whether the pod has terminated, or was deleted before it was scheduled. */
function isDone(pod: Pod): boolean {
  return isPodTerminal(pod) || (pod.metadata.deletionTimestamp !== undefined && !pod.spec?.nodeName)
}

/** The pod's claims, including the one that the scheduler created for its extended resources. */
function claimNamesOf({ spec, status }: Pod): string[] {
  const named = (spec?.resourceClaims ?? []).flatMap(
    ({ name, resourceClaimName }) =>
      resourceClaimName ?? status?.resourceClaimStatuses?.find((each) => each.name === name)?.resourceClaimName ?? [],
  )
  return status?.extendedResourceClaimStatus ? [...named, status.extendedResourceClaimStatus.resourceClaimName] : named
}

/** Shortens both names proportionally, so that each stays recognisable. */
function generateNameOf(podName: string, claimName: string): string {
  const { length } = `${podName}-${claimName}-`
  if (length <= generatedLengthMax) return `${podName}-${claimName}-`
  const shortened = (text: string): string => text.slice(0, Math.floor((text.length * generatedLengthMax) / length))
  return `${shortened(podName)}-${shortened(claimName)}`
}
