import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import { podComparison } from '../../../api/client/reconcile-record.ts'
import type { Informer } from '../../../api/client/contract.ts'
import { slowStart } from '../../../api/client/slow-start.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type {
  ControllerRevision,
  Pod,
  PodTemplateSpec,
  StatefulSet,
  StatefulSetStatus,
} from '../../../api/generated/types.ts'
import { controllerRevisionKind } from '../../../api/kinds/apps/controller-revision.ts'
import { statefulSetKind } from '../../../api/kinds/apps/stateful-set.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { cachedSelectorOf, matchesSelector } from '../../../api/machinery/labels.ts'
import { controllerOf, keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isPodReady, podAvailableAt } from '../../../api/machinery/pod.ts'
import { isAlreadyExists, isConflict } from '../../../api/machinery/status-error.ts'
import { revisionDataHash } from '../../../api/machinery/template-hash.ts'
import { countDownAvailability } from '../framework/availability-countdowns.ts'
import { claim, recheck } from '../framework/controller-ref-manager.ts'
import {
  historyLimitReason,
  newRevisionReason,
  deleteRevisions,
  matchingRevision,
  revisionOf,
  sortedRevisions,
} from '../framework/controller-revisions.ts'
import { controlledBy, indexByController, orphansIn } from '../framework/owner-index.ts'
import { RejectionBackoff, waitsAfterRejection } from '../framework/rejection-backoff.ts'
import { goneReason } from '../../../api/client/loop/wording.ts'
import { planStatefulSet, type Revisions, type Step } from '../../../api/workloads/stateful-set/plan.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { StatefulPodControl } from './stateful-pod-control.ts'
import { ordinalOf, revisionNameOf } from '../../../api/workloads/stateful-set/stateful-pods.ts'
import { differs, statefulStatus } from './status.ts'
import { restingSentence, stepAction, stepReason } from './reason.ts'
import { readyCountReason } from '../framework/pod-count-reason.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import { restingDecision } from './decisions.ts'

/** Manages pods with stable ordinals, names and storage. Follows pkg/controller/statefulset. */
export const statefulSetController = defineController({
  name: 'statefulset-controller',
  noun: 'statefulset',
  workers: 5,
  failureLog: (key, err) => ({ text: 'Error syncing StatefulSet, requeuing', fields: { key, err } }),
  setUp: (context, queue) => {
    const controller = new StatefulSetController(context, queue)
    return (key) => controller.sync(key)
  },
})

interface History extends Revisions {
  readonly set: StatefulSet
  readonly known: readonly ControllerRevision[]
  readonly collisionCount: number
  templateOf(revision: string): PodTemplateSpec
}

class StatefulSetController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #sets: Informer<StatefulSet>
  readonly #pods: Informer<Pod>
  readonly #revisions: Informer<ControllerRevision>
  readonly #backoff: RejectionBackoff<StatefulSet>
  readonly #podControl: StatefulPodControl

  constructor(context: ControllerContext, queue: WorkQueue) {
    this.#context = context
    this.#queue = queue
    this.#sets = context.informers.of(statefulSetKind)
    this.#pods = context.informers.of(podKind)
    this.#revisions = context.informers.of(controllerRevisionKind)
    this.#podControl = new StatefulPodControl(context, context.informers.of(persistentVolumeClaimKind))
    indexByController(this.#pods)
    this.#backoff = new RejectionBackoff(context.process.clock, this.#sets, this.#pods)
    indexByController(this.#revisions)
    const touched = (set: StatefulSet): void => queue.add(keyOf(set))
    this.#sets.onChange({
      added: touched,
      updated: touched,
      deleted: (set) => {
        this.#podControl.setDeleted(set)
        touched(set)
      },
    })
    this.#pods.onChange({
      added: (pod) => this.#podSeen(pod),
      updated: (pod, old) => this.#podUpdated(pod, old),
      deleted: (pod) => this.#addSetOf(pod),
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const given = this.#sets.get(namespace, name)
    if (!given) return void this.#context.explain(key)?.(goneReason('StatefulSet'))
    const pods = await this.#claimPods(given)
    const history = await this.#history(given)
    const { set } = history
    const now = this.#context.process.clock.now()
    const waitMs = this.#backoff.remainingMs(set)
    if (waitMs > 0) this.#queue.addAfter(key, waitMs)
    // A rejected pod stays during the backoff, so its reason can be read.
    const isDue = (step: Step): boolean => waitMs === 0 || step.do !== 'delete' || step.pod.status?.phase !== 'Failed'
    this.#context.compared(key, podComparison(set.spec?.replicas ?? 1, pods))
    const phases = planStatefulSet(set, history, pods, this.#podControl.facts(set), now)
    const steps = phases.flat()
    const isBackingOff = steps.length > 0 && !steps.some(isDue)
    if (isBackingOff) this.#context.decided(key, waitsAfterRejection(objectKey('StatefulSet', key)))
    else if (!steps.some((step) => step.do === 'create' || step.do === 'delete')) {
      const decision = restingDecision(set, pods, history.update, now)
      if (decision) this.#context.decided(key, decision)
      else this.#context.explain(key)?.(restingSentence(set, pods, now))
    }
    const failure = await this.#runSteps(
      phases.map((steps) => steps.filter(isDue)),
      history,
      pods,
    )
    const status = statefulStatus(set, history, pods, history.collisionCount, now)
    await this.#updateStatus(set, status)
    const live = new Set([history.current, history.update, ...pods.map(revisionNameOf)])
    const idle = history.known.filter((revision) => !live.has(revision.metadata.name))
    const limit = set.spec?.revisionHistoryLimit ?? 10
    if (idle.length > limit) {
      this.#context.because(key, 'ControllerRevision', () => historyLimitReason(limit, idle.length))
      await deleteRevisions(this.#context.client, idle.slice(0, idle.length - limit))
    }
    if (failure !== undefined) throw failure
    return status.readyReplicas === status.availableReplicas ? undefined : this.#whenAvailable(set, pods, now)
  }

  #whenAvailable(set: StatefulSet, pods: readonly Pod[], now: number): Outcome {
    const minReadySeconds = set.spec?.minReadySeconds ?? 0
    if (minReadySeconds === 0) return undefined
    countDownAvailability(this.#context, keyOf(set), pods, minReadySeconds)
    const next = Math.min(
      ...pods.map((pod) => podAvailableAt(pod, minReadySeconds) ?? Infinity).filter((at) => at > now),
    )
    return next === Infinity ? undefined : { requeueAfterMs: next - now }
  }

  async #claimPods(set: StatefulSet): Promise<Pod[]> {
    const { client, because } = this.#context
    const selector = cachedSelectorOf(set.spec?.selector)
    const orphans = orphansIn(this.#pods, set.metadata.namespace).filter((pod) =>
      matchesSelector(selector, pod.metadata.labels),
    )
    const accepts = (pod: Pod): boolean => ordinalOf(set, pod) !== undefined
    return claim(
      {
        client,
        kind: podKind,
        owner: set,
        selector,
        accepts,
        because,
        canAdopt: recheck(client, statefulSetKind, set),
      },
      [...controlledBy(this.#pods, set.metadata.uid!), ...orphans],
    )
  }

  async #history(set: StatefulSet): Promise<History> {
    const { client, because } = this.#context
    const selector = cachedSelectorOf(set.spec?.selector)
    const orphans = orphansIn(this.#revisions, set.metadata.namespace).filter((revision) =>
      matchesSelector(selector, revision.metadata.labels),
    )
    const revisions = sortedRevisions(
      await claim(
        {
          client,
          kind: controllerRevisionKind,
          owner: set,
          selector,
          because,
          canAdopt: recheck(client, statefulSetKind, set),
        },
        [...controlledBy(this.#revisions, set.metadata.uid!), ...orphans],
      ),
    )
    const template = set.spec!.template
    const data = { spec: { template: { ...template, $patch: 'replace' } } }
    const newest = revisions.at(-1)
    const next = (newest?.revision ?? 0) + 1
    let collisionCount = set.status?.collisionCount ?? 0
    let update = matchingRevision(revisions, data)
    if (!update || update !== newest) because(keyOf(set), 'ControllerRevision', () => newRevisionReason(next))
    if (update && update !== newest) update = await client.update(controllerRevisionKind, { ...update, revision: next })
    while (!update) {
      const made = revisionOf(
        set,
        template.metadata?.labels,
        'controller.kubernetes.io/hash',
        revisionDataHash(data, collisionCount),
        next,
        data,
      )
      try {
        update = await client.create(controllerRevisionKind, made)
      } catch (error) {
        if (!isAlreadyExists(error)) throw error
        const present = await client.get(controllerRevisionKind, made.metadata.name, made.metadata.namespace)
        if (semanticEqual(present.data, data)) update = present
        else collisionCount++
      }
    }
    const byName = new Map([...revisions, update].map((revision) => [revision.metadata.name, revision]))
    const before = set.status?.currentRevision
    return {
      set,
      known: revisions,
      collisionCount,
      current: before !== undefined && byName.has(before) ? before : update.metadata.name,
      update: update.metadata.name,
      templateOf: (name) => {
        const { $patch: _, ...kept } = (
          byName.get(name)!.data as { spec: { template: PodTemplateSpec & { $patch?: string } } }
        ).spec.template
        return kept
      },
    }
  }

  /** Runs the steps until one fails, and returns its error. */
  async #runSteps(
    phases: readonly (readonly Step[])[],
    { set, templateOf, update }: History,
    pods: readonly Pod[],
  ): Promise<unknown> {
    const take = (step: Step): Promise<void> => {
      const name = step.do === 'create' ? `${set.metadata.name}-${step.ordinal}` : step.pod.metadata.name
      if (step.do !== 'claim' && step.do !== 'retain')
        this.#context.because(
          keyOf(set),
          `Pod/${name}`,
          () => stepReason(set, pods, step, update),
          () => stepAction(set, step),
        )
      return this.#podControl.take(step, set, templateOf)
    }
    for (const steps of phases) {
      if (set.spec?.podManagementPolicy === 'Parallel') {
        const { error } = await slowStart(steps.length, 1, (index) => take(steps[index]!))
        if (error) return error
        continue
      }
      try {
        for (const step of steps) await take(step)
      } catch (error) {
        return error
      }
    }
    return undefined
  }

  async #updateStatus(set: StatefulSet, status: StatefulSetStatus): Promise<void> {
    if (!differs(set.status, status)) return
    const { client, because } = this.#context
    because(keyOf(set), 'StatefulSet', () =>
      readyCountReason(prose`StatefulSet ${code(set.metadata.name)}`, set.spec?.replicas ?? 1, status.readyReplicas),
    )
    try {
      await client.update(statefulSetKind, { ...set, status }, { subresource: 'status' })
    } catch (error) {
      if (!isConflict(error)) throw error
      const fresh = await client.get(statefulSetKind, set.metadata.name, set.metadata.namespace)
      if (fresh.metadata.uid !== set.metadata.uid) return
      await client.update(statefulSetKind, { ...fresh, status }, { subresource: 'status' })
    }
  }

  #podSeen(pod: Pod): void {
    if (controllerOf(pod) || pod.metadata.deletionTimestamp) return this.#addSetOf(pod)
    for (const set of this.#sets.list(pod.metadata.namespace)) {
      if (matchesSelector(cachedSelectorOf(set.spec?.selector), pod.metadata.labels)) this.#queue.add(keyOf(set))
    }
  }

  #podUpdated(pod: Pod, old: Pod): void {
    const reowned = controllerOf(pod)?.uid !== controllerOf(old)?.uid
    if (reowned) this.#addSetOf(old)
    if (controllerOf(pod)) {
      this.#addSetOf(pod)
      const set = this.#setOf(pod)
      const minReadySeconds = set?.spec?.minReadySeconds ?? 0
      if (set && minReadySeconds > 0 && isPodReady(pod) && !isPodReady(old))
        this.#queue.addAfter(keyOf(set), minReadySeconds * 1000)
    } else if (reowned || !semanticEqual(pod.metadata.labels, old.metadata.labels)) this.#podSeen(pod)
  }

  #addSetOf(pod: Pod): void {
    const set = this.#setOf(pod)
    if (set) this.#queue.add(keyOf(set))
  }

  #setOf(pod: Pod): StatefulSet | undefined {
    const controller = controllerOf(pod)
    if (controller?.kind !== 'StatefulSet') return undefined
    const set = this.#sets.get(pod.metadata.namespace, controller.name)
    return set?.metadata.uid === controller.uid ? set : undefined
  }
}
