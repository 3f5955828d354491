import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import { podComparison } from '../../../api/client/reconcile-record.ts'
import type { Informer } from '../../../api/client/contract.ts'
import { Expectations } from '../../../api/client/expectations.ts'
import { slowStart } from '../../../api/client/slow-start.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Pod, ReplicaSetStatus } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { apiVersionOf, type Kind } from '../../../api/kinds/kind.ts'
import { matchesSelector } from '../../../api/machinery/labels.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { controllerOf, keyOf, splitKey, type KubeObject } from '../../../api/machinery/object.ts'
import { isPodActive, isPodReady, isPodTerminating } from '../../../api/machinery/pod.ts'
import { hasCause, isNotFound } from '../../../api/machinery/status-error.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { countDownAvailability } from '../framework/availability-countdowns.ts'
import { claim, recheck } from '../framework/controller-ref-manager.ts'
import { controlledBy, indexByController, orphansIn } from '../framework/owner-index.ts'
import { RejectionBackoff, waitsAfterRejection } from '../framework/rejection-backoff.ts'
import { PodControl } from '../framework/pod-control.ts'
import { deletingReason, expectationsReason, goneReason } from '../../../api/client/loop/wording.ts'
import { deletionOrders, podCountAction, podCountReason, readyCountReason } from '../framework/pod-count-reason.ts'
import { podFacts } from '../../../api/workloads/replica-set/pod-facts.ts'
import {
  nextAvailabilityMs,
  planReplicas,
  statusOf,
  type ReplicaView,
} from '../../../api/workloads/replica-set/plan.ts'
import { podFromTemplate } from '../../../api/workloads/pod-template.ts'
import { deletionRule } from '../../../api/workloads/deletion-order.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** Adapts the controller to ReplicaSets or ReplicationControllers. */
export interface ReplicaOwner<T extends KubeObject> {
  readonly kind: Kind<T>
  /** For example `replicaset-controller`. */
  readonly name: string
  readonly eventSource?: string
  readonly noun: string
  readonly queueName?: string
  view(object: T): ReplicaView
  withStatus(object: T, status: ReplicaSetStatus): T
  /** Whether to report status.terminatingReplicas. */
  readonly countsTerminating: boolean
}

/**
 * Maintains the desired number of active pods: adopts and releases pods, creates them with slow start, deletes surplus
 * ones and updates the status. Follows pkg/controller/replicaset, which also serves ReplicationControllers.
 */
export function replicaController<T extends KubeObject>(owner: ReplicaOwner<T>): ControllerDefinition {
  return defineController({
    name: owner.name,
    ...(owner.eventSource ? { eventSource: owner.eventSource } : {}),
    noun: owner.noun,
    ...(owner.queueName ? { queueName: owner.queueName } : {}),
    workers: 5,
    setUp: (context, queue) => {
      const core = new ReplicaCore(owner, context, queue)
      return (key) => core.sync(key)
    },
  })
}

class ReplicaCore<T extends KubeObject> {
  readonly #owner: ReplicaOwner<T>
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #sets: Informer<T>
  readonly #pods: Informer<Pod>
  readonly #backoff: RejectionBackoff<T>
  readonly #podControl: PodControl
  readonly #expectations: Expectations

  constructor(owner: ReplicaOwner<T>, context: ControllerContext, queue: WorkQueue) {
    this.#owner = owner
    this.#context = context
    this.#queue = queue
    this.#podControl = new PodControl(context.client, context.events)
    this.#expectations = new Expectations(context.process.clock)
    this.#sets = context.informers.of(owner.kind)
    this.#pods = context.informers.of(podKind)
    indexByController(this.#sets)
    indexByController(this.#pods)
    this.#backoff = new RejectionBackoff(context.process.clock, this.#sets, this.#pods)
    this.#sets.onChange({
      added: (set) => queue.add(keyOf(set)),
      updated: (set) => queue.add(keyOf(set)),
      deleted: (set) => {
        this.#expectations.forget(keyOf(set))
        queue.add(keyOf(set))
      },
    })
    this.#pods.onChange({
      added: (pod) => this.#podAdded(pod),
      updated: (pod, old) => this.#podUpdated(pod, old),
      deleted: (pod) => this.#podDeleted(pod),
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const set = this.#sets.get(namespace, name)
    const explain = this.#context.explain(key)
    if (!set) {
      explain?.(goneReason(this.#owner.kind.kind))
      this.#expectations.forget(key)
      return undefined
    }
    const { clock } = this.#context.process
    const view = this.#owner.view(set)
    const needsSync = this.#expectations.satisfied(key)
    const uid = set.metadata.uid!
    const labels = view.template?.metadata?.labels
    const active: Pod[] = []
    const candidates: Pod[] = []
    for (const pod of controlledBy(this.#pods, uid)) {
      const facts = podFacts(pod, uid, view.selector, labels)
      if (facts.active) (facts.ours ? active : candidates).push(pod)
    }
    for (const pod of orphansIn(this.#pods, namespace))
      if (isPodActive(pod) && matchesSelector(view.selector, pod.metadata.labels)) candidates.push(pod)
    if (candidates.length > 0) {
      active.push(
        ...(await claim(
          {
            client: this.#context.client,
            kind: podKind,
            owner: set,
            because: this.#context.because,
            selector: view.selector,
            canAdopt: recheck(this.#context.client, this.#owner.kind, set),
          },
          candidates,
        )),
      )
    }
    const terminating = this.#owner.countsTerminating
      ? controlledBy(this.#pods, set.metadata.uid!).filter(isPodTerminating).length
      : undefined
    this.#context.compared(key, podComparison(view.replicas, active))
    let failure: unknown
    if (needsSync && !set.metadata.deletionTimestamp) failure = await this.#manageReplicas(key, set, view, active)
    else explain?.(needsSync ? deletingReason(this.#owner.kind.kind) : expectationsReason)
    const status = statusOf(
      view,
      uid,
      active,
      terminating,
      failure === undefined ? undefined : errorMessage(failure),
      clock.now(),
    )
    const updated = await this.#updateStatus(set, status)
    if (failure !== undefined) throw failure
    if (view.minReadySeconds > 0 && updated.readyReplicas !== updated.availableReplicas) {
      countDownAvailability(this.#context, key, active, view.minReadySeconds)
      const requeueAfterMs = nextAvailabilityMs(active, view.minReadySeconds, clock.now())
      if (requeueAfterMs !== undefined) return { requeueAfterMs }
    }
    return undefined
  }

  /** Creates or deletes pods. Returns the error, if any, instead of throwing, so that the status is still updated. */
  async #manageReplicas(key: string, set: T, view: ReplicaView, active: readonly Pod[]): Promise<unknown> {
    const now = this.#context.process.clock.now()
    let siblings: readonly Pod[] = []
    const plan = planReplicas(view, active, () => (siblings = this.#siblings(set, active)), now)
    const waitMs = plan.create > 0 ? this.#backoff.remainingMs(set) : 0
    if (waitMs > 0) {
      this.#context.decided(key, waitsAfterRejection(objectKey(this.#owner.kind.kind, key)))
      return this.#queue.addAfter(key, waitMs)
    }
    this.#context.because(
      key,
      'Pod',
      () => {
        const [desired, actual] = [view.replicas, active.length]
        const owner = { kind: this.#owner.kind.kind, name: set.metadata.name }
        const deletionOrder = deletionRule(active, siblings, plan.remove.length, now)
        const order = deletionOrder ? ` (${deletionOrders[deletionOrder]})` : ''
        return {
          clause: prose`${podCountReason(this.#titleOf(set), desired, actual)}${order}`,
          values: { type: 'pod-count', owner, desired, actual, deletionOrder },
        }
      },
      () => podCountAction(plan.create, plan.remove),
    )
    if (plan.create > 0) {
      const count = plan.create
      this.#expectations.expectCreations(key, count)
      const result = await slowStart(count, 1, async () => {
        try {
          await this.#podControl.create(set, podFromTemplate(set, view.template ?? {}))
        } catch (error) {
          // The namespace is terminating, so do not retry.
          if (!hasCause(error, 'NamespaceTerminating')) throw error
        }
      })
      for (let missing = count - result.successes; missing > 0; missing--) this.#expectations.creationObserved(key)
      return result.error
    }
    if (plan.remove.length > 0) {
      this.#expectations.expectDeletions(key, plan.remove.map(keyOf))
      const results = await Promise.allSettled(
        plan.remove.map(async (pod) => {
          try {
            await this.#podControl.delete(set, pod)
          } catch (error) {
            this.#expectations.deletionObserved(key, keyOf(pod))
            if (!isNotFound(error)) throw error
          }
        }),
      )
      return results.find((result) => result.status === 'rejected')?.reason as unknown
    }
    return undefined
  }

  #titleOf({ metadata }: T): Prose {
    return prose`${this.#owner.kind.kind} ${code(metadata.name)}`
  }

  /** The active pods of all ReplicaSets with the same owner, including this one. */
  #siblings(set: T, active: readonly Pod[]): readonly Pod[] {
    const controller = controllerOf(set)
    if (!controller) return active
    return controlledBy(this.#sets, controller.uid).flatMap((sibling) =>
      controlledBy(this.#pods, sibling.metadata.uid!).filter(isPodActive),
    )
  }

  async #updateStatus(set: T, status: ReplicaSetStatus): Promise<ReplicaSetStatus> {
    if (semanticEqual(this.#owner.view(set).status, status)) return status
    const { client, because } = this.#context
    because(keyOf(set), this.#owner.kind.kind, () =>
      readyCountReason(this.#titleOf(set), this.#owner.view(set).replicas, status.readyReplicas),
    )
    const options = { subresource: 'status' }
    try {
      return this.#owner.view(await client.update(this.#owner.kind, this.#owner.withStatus(set, status), options))
        .status
    } catch (error) {
      // Retry once on the latest version; after that the sync is requeued.
      const { name, namespace } = set.metadata
      const fresh = await client.get(this.#owner.kind, name, namespace).catch(() => undefined)
      if (!fresh || fresh.metadata.uid !== set.metadata.uid) throw error
      return this.#owner.view(await client.update(this.#owner.kind, this.#owner.withStatus(fresh, status), options))
        .status
    }
  }

  #podAdded(pod: Pod): void {
    // After a controller restart, a pod may already be terminating when it is first seen.
    if (pod.metadata.deletionTimestamp) return this.#podDeleted(pod)
    if (controllerOf(pod)) {
      const set = this.#setOf(pod)
      if (!set) return
      this.#expectations.creationObserved(keyOf(set))
      this.#queue.add(keyOf(set))
    } else this.#addMatching(pod)
  }

  #podUpdated(pod: Pod, old: Pod): void {
    const relabelled = !semanticEqual(pod.metadata.labels, old.metadata.labels)
    if (pod.metadata.deletionTimestamp) {
      this.#podDeleted(pod)
      if (relabelled) this.#podDeleted(old)
      return
    }
    const controller = controllerOf(pod)
    const reowned = controller?.uid !== controllerOf(old)?.uid
    if (reowned) this.#addSetOf(old)
    if (controller) {
      const set = this.#setOf(pod)
      if (!set) return
      this.#queue.add(keyOf(set))
      const { minReadySeconds } = this.#owner.view(set)
      if (minReadySeconds > 0 && isPodReady(pod) && !isPodReady(old))
        this.#queue.addAfter(keyOf(set), minReadySeconds * 1000)
    } else if (relabelled || reowned) this.#addMatching(pod)
  }

  #podDeleted(pod: Pod): void {
    const set = this.#setOf(pod)
    if (!set) return
    this.#expectations.deletionObserved(keyOf(set), keyOf(pod))
    this.#queue.add(keyOf(set))
  }

  #addSetOf(pod: Pod): void {
    const set = this.#setOf(pod)
    if (set) this.#queue.add(keyOf(set))
  }

  #addMatching(pod: Pod): void {
    for (const set of this.#sets.list(pod.metadata.namespace)) {
      if (matchesSelector(this.#owner.view(set).selector, pod.metadata.labels)) this.#queue.add(keyOf(set))
    }
  }

  #setOf(pod: Pod): T | undefined {
    const controller = controllerOf(pod)
    if (controller?.kind !== this.#owner.kind.kind || controller.apiVersion !== apiVersionOf(this.#owner.kind))
      return undefined
    const set = this.#sets.get(pod.metadata.namespace, controller.name)
    return set?.metadata.uid === controller.uid ? set : undefined
  }
}
