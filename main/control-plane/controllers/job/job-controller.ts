import { defineController, unhandled, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import { podComparison } from '../../../api/client/reconcile-record.ts'
import type { Informer } from '../../../api/client/contract.ts'
import { Expectations } from '../../../api/client/expectations.ts'
import { slowStart } from '../../../api/client/slow-start.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Job, JobCondition, JobStatus, Pod } from '../../../api/generated/types.ts'
import { jobKind } from '../../../api/kinds/batch/job.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { cachedSelectorOf, matchesSelector } from '../../../api/machinery/labels.ts'
import { controllerOf, keyOf, objectKey, splitKey } from '../../../api/machinery/object.ts'
import { isPodReady } from '../../../api/machinery/pod.ts'
import { hasCause, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime, parseTime } from '../../../api/machinery/time.ts'
import { claim, recheck } from '../framework/controller-ref-manager.ts'
import { controlledBy, indexByController, orphansIn } from '../framework/owner-index.ts'
import { PodControl } from '../framework/pod-control.ts'
import { counted, deletingReason, expectationsReason, goneReason } from '../../../api/client/loop/wording.ts'
import { podCountAction } from '../framework/pod-count-reason.ts'
import type { BackoffRecord } from '../../../api/workloads/job/backoff.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { JobMetrics, type SyncAction } from './job-metrics.ts'
import { isTracked, trackingFinalizer } from '../../../api/workloads/job/job-pods.ts'
import { podOf } from './new-pod.ts'
import {
  completionsReached,
  deadlineRemainingMs,
  finishedConditionOf,
  isComplete,
  isFinished,
  planPods,
  wantedPods,
  suspendedConditions,
  terminalCondition,
  viewJob,
  type JobView,
} from '../../../api/workloads/job/plan.ts'
import { countReleased, hasUncounted, trackFinishedPods } from './tracking.ts'
import { activeReason, countsReason, endReason, endStatusReason } from './reason.ts'
import { backsOff, endsJob, waitsWhileSuspended } from './decisions.ts'
import { emitWait, objectKeyOf } from '../../../api/machinery/component-record.ts'

/** Pod changes are batched for this long before the Job is synced. */
const batchMs = 1000
const builtInManager = 'kubernetes.io/job-controller'
/** Prefixes the queue keys of pods whose Job is gone and whose finalizer must be removed. */
const orphanPrefix = 'orphan-pod/'

/** Runs a Job's pods until enough succeed or too many fail. Follows pkg/controller/job. */
export const jobController = defineController({
  name: 'job-controller',
  noun: 'job',
  workers: 5,
  queue: { baseDelayMs: 1000, maxDelayMs: 60_000 },
  failureLog: (key, error) =>
    unhandled(key.startsWith(orphanPrefix) ? `Error syncing orphan pod: ${error}` : `syncing job: ${error}`),
  setUp: (context, queue) => {
    const jobs = new Jobs(context, queue)
    return (key) => {
      if (!key.startsWith(orphanPrefix)) return jobs.sync(key)
      context.because(key, 'Pod', () => 'no running Job needs to count the pod')
      return jobs.releaseOrphan(key.slice(orphanPrefix.length))
    }
  },
})

class Jobs {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #jobs: Informer<Job>
  readonly #pods: Informer<Pod>
  readonly #podControl: PodControl
  readonly #expectations: Expectations
  readonly #metrics: JobMetrics
  /** By Job key: pods whose finalizer was removed but is still in the cache. */
  readonly #untracked = new Map<string, Set<string>>()
  readonly #backoffs = new Map<string, BackoffRecord>()

  constructor(context: ControllerContext, queue: WorkQueue) {
    this.#context = context
    this.#queue = queue
    this.#podControl = new PodControl(context.client, context.events)
    this.#expectations = new Expectations(context.process.clock)
    this.#metrics = new JobMetrics(context.metrics)
    this.#jobs = context.informers.of(jobKind)
    this.#pods = context.informers.of(podKind)
    indexByController(this.#pods)
    this.#jobs.onChange({
      added: (job) => {
        if (isManagedElsewhere(job)) this.#metrics.managedElsewhere(job.spec!.managedBy!)
        queue.add(keyOf(job))
      },
      updated: (job, old) =>
        job.metadata.generation === old.metadata.generation && !job.metadata.deletionTimestamp
          ? queue.addAfter(keyOf(job), batchMs)
          : queue.add(keyOf(job)),
      deleted: (job) => this.#jobDeleted(job),
    })
    this.#pods.onChange({
      added: (pod) => this.#podChanged(pod, undefined),
      updated: (pod, old) => this.#podChanged(pod, old),
      deleted: (pod) => {
        this.#metrics.podChanged(pod, undefined)
        this.#podGone(pod)
      },
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const job = this.#jobs.get(namespace, name)
    const explain = this.#context.explain(key)
    if (!job) {
      explain?.(goneReason('Job'))
      return this.#forget(key)
    }
    if (isManagedElsewhere(job)) return void explain?.('spec.managedBy gives the Job to another controller.')
    if (isFinished(job)) {
      explain?.('The Job has finished, so it gets no more pods.')
      this.#backoffs.delete(key)
      for (const pod of controlledBy(this.#pods, job.metadata.uid!)) if (isTracked(pod)) this.#addOrphan(pod)
      return undefined
    }
    const mode = job.spec?.completionMode
    if (mode !== undefined && mode !== 'NonIndexed' && mode !== 'Indexed') {
      this.#context.events.event(
        job,
        'Warning',
        'UnknownCompletionMode',
        'Skipped Job sync because completion mode is unknown',
      )
      return undefined
    }
    const { clock } = this.#context.process
    const from = clock.now()
    const done: { action: SyncAction } = { action: 'reconciling' }
    let failed = true
    try {
      const outcome = await this.#syncRunning(key, job, done)
      failed = false
      return outcome
    } finally {
      this.#metrics.synced(job, done.action, failed, clock.now() - from)
    }
  }

  async #syncRunning(key: string, job: Job, done: { action: SyncAction }): Promise<Outcome> {
    const { clock } = this.#context.process
    const now = clock.now()
    // Copy before listing the pods, so that the set is consistent with the pods that this sync reads.
    const untracked = new Set(this.#untracked.get(key))
    const satisfied = this.#expectations.satisfied(key)
    const view = viewJob(started(job, now), await this.#podsOf(job), untracked, this.#backoffs.get(key))
    let end = finishedConditionOf(view, now)
    let conditions = view.job.status?.conditions ?? []
    let { startTime } = view.job.status ?? {}
    let active = view.active.length
    let { ready, terminating } = view
    let failure: unknown
    let requeueAfterMs: number | undefined
    const explain = this.#context.explain(key)
    if (!satisfied) explain?.(expectationsReason)
    else if (job.metadata.deletionTimestamp) explain?.(deletingReason('Job'))
    if (end) {
      const ending = end
      if (view.active.length > 0)
        this.#context.because(
          key,
          'Pod',
          () => endReason(view, ending),
          () => 'deletes its active pods',
        )
      const removed = satisfied ? await this.#remove(key, job, view.active, false) : { pods: [], failure: undefined }
      failure = removed.failure
      ;({ active, ready, terminating } = without(removed.pods, active, ready, terminating))
      // Delay the terminal condition until all pods are terminating.
      if (active > 0 || !satisfied) end = undefined
    } else {
      const managed = satisfied && !job.metadata.deletionTimestamp
      if (managed) {
        const plan = planPods(view, now)
        const wanted = job.spec?.suspend ? 0 : wantedPods(view)
        if (job.spec?.suspend) this.#context.decided(key, waitsWhileSuspended(job))
        this.#context.compared(key, { ...podComparison(wanted, view.active), unit: 'active pod' })
        if (plan.requeueAfterMs !== undefined && plan.create.length === 0) this.#context.decided(key, backsOff(view))
        else
          this.#context.because(
            key,
            'Pod',
            () => activeReason(view, wanted),
            () => podCountAction(plan.create.length, plan.remove),
          )
        const removed =
          plan.remove.length > 0 ? await this.#remove(key, job, plan.remove, true) : { pods: [], failure: undefined }
        ;({ active, ready, terminating } = without(removed.pods, active, ready, terminating))
        const created =
          plan.create.length > 0 ? await this.#create(key, view, plan.create) : { count: 0, failure: undefined }
        failure = removed.failure ?? created.failure
        requeueAfterMs = plan.requeueAfterMs
        // With backoffLimitPerIndex, each index has a back-off of its own.
        if (requeueAfterMs !== undefined && !view.failedIndexes)
          emitWait(
            this.#context.process,
            objectKeyOf('Job', job),
            'of back-off',
            view.backoff.lastFailureAt,
            now + requeueAfterMs,
          )
        done.action =
          plan.remove.length > 0
            ? 'pods_deleted'
            : plan.create.length > 0 || requeueAfterMs !== undefined
              ? 'pods_created'
              : 'tracking'
        // Upstream reports no active pods while new ones wait for the backoff.
        active = requeueAfterMs === undefined ? active + created.count : 0
      }
      if (isComplete(view, active)) end = completionsReached(now)
      else if (managed) {
        const next = suspendedConditions(view, now)
        if (next) {
          this.#recordSuspension(job)
          startTime = job.spec?.suspend ? undefined : formatTime(now)
          conditions = next
        }
      }
      const deadlineMs = deadlineRemainingMs(view, now)
      if (!end) this.#countDown(job, now, requeueAfterMs, deadlineMs)
      requeueAfterMs = earliest(requeueAfterMs, deadlineMs)
    }
    await this.#writeStatus(
      key,
      view,
      { ...view.job.status, startTime, conditions, active, ready, terminating },
      end,
      untracked,
      active,
    )
    // Save the backoff only after the status is written; otherwise the same failures would be counted again.
    this.#backoffs.set(key, view.backoff)
    if (failure !== undefined) throw failure
    return requeueAfterMs === undefined ? undefined : { requeueAfterMs: Math.max(requeueAfterMs, batchMs) }
  }

  #countDown(job: Job, now: number, backoffMs: number | undefined, deadlineMs: number | undefined): void {
    const { name } = job.metadata
    if (backoffMs !== undefined && backoffMs < (deadlineMs ?? Infinity))
      this.#context.countDown(keyOf(job), jobKind, job, () => ({
        at: now + backoffMs,
        label: 'retries',
        event: 'the next attempt',
        sentence: prose`Job ${code(name)} creates another pod`,
      }))
    if (deadlineMs !== undefined)
      this.#context.countDown(keyOf(job), jobKind, job, () => ({
        at: now + deadlineMs,
        label: 'fails',
        event: 'the deadline',
        sentence: prose`Job ${code(name)} reaches its activeDeadlineSeconds and fails`,
        condition: 'unless it finishes first',
      }))
  }

  /**
   * Records finished pods as uncounted, removes their finalizers, moves them into the counters, and finally adds the
   * terminal condition.
   */
  async #writeStatus(
    key: string,
    view: JobView,
    wanted: JobStatus,
    end: JobCondition | undefined,
    untracked: ReadonlySet<string>,
    active: number,
  ): Promise<void> {
    const announced =
      end && !conditionOf(wanted.conditions, end.type)
        ? { ...wanted, conditions: [...(wanted.conditions ?? []), end] }
        : wanted
    const { status, release, policyActions } = trackFinishedPods(view, announced, untracked, end)
    const { because } = this.#context
    because(key, 'Job', () => (end ? endStatusReason(view, end) : countsReason(view.job, status, view)))
    let current = await this.#update(view.job, status)
    this.#metrics.recordPolicyAction(policyActions)
    if (release.length > 0)
      because(
        key,
        'Pod',
        () => prose`Job ${code(view.job.metadata.name)} has finished counting ${counted(release.length, 'pod')}`,
      )
    const failures = await this.#releaseAll(key, release)
    const gone = this.#untracked.get(key) ?? new Set()
    const tracked = new Set(
      view.pods
        .filter((pod) => isTracked(pod) && !gone.has(pod.metadata.uid!) && !untracked.has(pod.metadata.uid!))
        .map((pod) => pod.metadata.uid!),
    )
    let next = countReleased(current.status ?? {}, tracked)
    this.#metrics.counted(view.job, view.job.status ?? {}, next)
    // A finished Job is not synced again, so a remaining finalizer would never be removed.
    const over = failures === undefined && end && active === 0 && !next.terminating && !hasUncounted(next)
    if (over) {
      const last = terminalCondition(end, this.#context.process.clock.now())
      this.#context.explain(key)?.(`Every pod is counted, so it marks the Job ${last.type}.`)
      next = {
        ...next,
        conditions: [...(next.conditions ?? []), last],
        ...(last.type === 'Complete' ? { completionTime: last.lastTransitionTime! } : {}),
      }
    }
    current = await this.#update(current, next)
    if (over) this.#recordJobFinished(current, end)
    const ending = over && endsJob(view, end)
    if (ending) this.#context.decided(key, ending)
    if (failures !== undefined) throw failures
  }

  async #update(job: Job, wanted: JobStatus): Promise<Job> {
    const status = omitEmpty(wanted)
    // Compare with the stored Job, because `started` adds a startTime that is not saved yet.
    const stored = this.#jobs.get(job.metadata.namespace, job.metadata.name)
    const base = stored?.metadata.resourceVersion === job.metadata.resourceVersion ? stored : job
    if (base && semanticEqual(omitEmpty(base.status ?? {}), status)) return base
    return this.#context.client.update(jobKind, { ...job, status }, { subresource: 'status' })
  }

  async #releaseAll(key: string, pods: readonly Pod[]): Promise<unknown> {
    if (pods.length === 0) return undefined
    const gone = this.#untracked.get(key) ?? new Set<string>()
    this.#untracked.set(key, gone)
    const results = await Promise.allSettled(
      pods.map(async (pod) => {
        const uid = pod.metadata.uid!
        gone.add(uid)
        try {
          await this.#release(pod)
        } catch (error) {
          gone.delete(uid)
          throw error
        }
      }),
    )
    return results.find((result) => result.status === 'rejected')?.reason as unknown
  }

  async #release(pod: Pod): Promise<void> {
    const { name, namespace, uid } = pod.metadata
    try {
      await this.#context.client.patch(podKind, name, namespace, 'strategic', {
        metadata: { uid, '$deleteFromPrimitiveList/finalizers': [trackingFinalizer] },
      })
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
  }

  /** Returns the pods whose deletion succeeded. With `uncounted`, they are surplus and do not count as failures. */
  async #remove(
    key: string,
    job: Job,
    pods: readonly Pod[],
    uncounted: boolean,
  ): Promise<{ pods: readonly Pod[]; failure: unknown }> {
    if (pods.length === 0) return { pods, failure: undefined }
    this.#expectations.expectDeletions(key, pods.map(keyOf))
    const removed: Pod[] = []
    const results = await Promise.allSettled(
      pods.map(async (pod) => {
        try {
          if (uncounted && isTracked(pod)) await this.#release(pod)
          await this.#podControl.delete(job, pod)
          removed.push(pod)
        } catch (error) {
          this.#expectations.deletionObserved(key, keyOf(pod))
          if (!isNotFound(error)) throw error
        }
      }),
    )
    return { pods: removed, failure: results.find((result) => result.status === 'rejected')?.reason as unknown }
  }

  async #create(
    key: string,
    view: JobView,
    pods: readonly Parameters<typeof podOf>[1][],
  ): Promise<{ count: number; failure: unknown }> {
    this.#expectations.expectCreations(key, pods.length)
    let count = 0
    let failed = 0
    const result = await slowStart(pods.length, 1, async (at) => {
      try {
        await this.#podControl.create(view.job, podOf(view.job, pods[at]!))
        count++
      } catch (error) {
        failed++
        this.#expectations.creationObserved(key)
        // The namespace is terminating, so do not retry.
        if (!hasCause(error, 'NamespaceTerminating')) throw error
      }
    })
    this.#metrics.created(view.job, view.failed, view.terminating, count, failed)
    for (let skipped = result.skipped; skipped > 0; skipped--) this.#expectations.creationObserved(key)
    return { count, failure: result.error }
  }

  #recordJobFinished(job: Job, end: JobCondition): void {
    const { events } = this.#context
    this.#metrics.finished(job, end.type === 'SuccessCriteriaMet', end.reason ?? '')
    if (end.type !== 'SuccessCriteriaMet') return events.event(job, 'Warning', end.reason ?? '', end.message ?? '')
    const { completions } = job.spec!
    if (completions !== undefined && (job.status?.succeeded ?? 0) > completions)
      events.event(
        job,
        'Warning',
        'TooManySucceededPods',
        'Too many succeeded pods running after completion count reached',
      )
    events.event(job, 'Normal', 'Completed', 'Job completed')
  }

  #recordSuspension(job: Job): void {
    if (job.spec?.suspend) this.#context.events.event(job, 'Normal', 'Suspended', 'Job suspended')
    else this.#context.events.event(job, 'Normal', 'Resumed', 'Job resumed')
  }

  /** The Job's pods, after adoption and release. */
  async #podsOf(job: Job): Promise<Pod[]> {
    const selector = cachedSelectorOf(job.spec?.selector)
    const { namespace, uid } = job.metadata
    const candidates = [
      ...controlledBy(this.#pods, uid!),
      ...orphansIn(this.#pods, namespace).filter((pod) => matchesSelector(selector, pod.metadata.labels)),
    ]
    return claim(
      {
        client: this.#context.client,
        kind: podKind,
        owner: job,
        because: this.#context.because,
        selector,
        canAdopt: recheck(this.#context.client, jobKind, job),
      },
      candidates,
    )
  }

  /** Removes the finalizer from a pod whose Job is deleted or finished. */
  async releaseOrphan(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const pod = this.#pods.get(namespace, name)
    const job = pod && this.#jobOf(pod)
    if (!pod || !isTracked(pod) || (job && (!isFinished(job) || isManagedElsewhere(job)))) return undefined
    await this.#release(pod)
    return undefined
  }

  #forget(key: string): undefined {
    this.#expectations.forget(key)
    this.#untracked.delete(key)
    this.#backoffs.delete(key)
    return undefined
  }

  #jobDeleted(job: Job): void {
    // A new Job with the same name must not inherit this state.
    this.#forget(keyOf(job))
    this.#queue.add(keyOf(job))
    for (const pod of controlledBy(this.#pods, job.metadata.uid!)) if (isTracked(pod)) this.#addOrphan(pod)
  }

  #podChanged(pod: Pod, old: Pod | undefined): void {
    this.#metrics.podChanged(old, pod)
    const job = this.#jobOf(pod)
    if (job) {
      const key = keyOf(job)
      if (!isTracked(pod)) this.#untracked.get(key)?.delete(pod.metadata.uid!)
      if (!old) this.#expectations.creationObserved(key)
      if (pod.metadata.deletionTimestamp) this.#expectations.deletionObserved(key, keyOf(pod))
      this.#queue.addAfter(key, batchMs)
      return
    }
    if (isTracked(pod)) this.#addOrphan(pod)
    const former = old && this.#jobOf(old)
    if (former) this.#queue.addAfter(keyOf(former), batchMs)
    if (controllerOf(pod)) return
    for (const candidate of this.#jobs.list(pod.metadata.namespace))
      if (matchesSelector(cachedSelectorOf(candidate.spec?.selector), pod.metadata.labels))
        this.#queue.addAfter(keyOf(candidate), batchMs)
  }

  #podGone(pod: Pod): void {
    const job = this.#jobOf(pod)
    if (!job) return
    this.#untracked.get(keyOf(job))?.delete(pod.metadata.uid!)
    this.#expectations.deletionObserved(keyOf(job), keyOf(pod))
    this.#queue.addAfter(keyOf(job), batchMs)
  }

  #addOrphan(pod: Pod): void {
    this.#queue.add(orphanPrefix + objectKey(pod.metadata.namespace, pod.metadata.name))
  }

  #jobOf(pod: Pod): Job | undefined {
    const controller = controllerOf(pod)
    if (controller?.kind !== 'Job' || !controller.apiVersion.startsWith('batch/')) return undefined
    const job = this.#jobs.get(pod.metadata.namespace, controller.name)
    return job?.metadata.uid === controller.uid ? job : undefined
  }
}

function isManagedElsewhere({ spec }: Job): boolean {
  return spec?.managedBy !== undefined && spec.managedBy !== builtInManager
}

/** Sets startTime if the Job is not suspended and has none. */
function started(job: Job, now: number): Job {
  if (job.spec?.suspend || parseTime(job.status?.startTime) !== undefined) return job
  return { ...job, status: { ...job.status, startTime: formatTime(now) } }
}

function without(
  pods: readonly Pod[],
  active: number,
  ready: number,
  terminating: number,
): { active: number; ready: number; terminating: number } {
  return {
    active: active - pods.length,
    ready: ready - pods.filter(isPodReady).length,
    terminating: terminating + pods.length,
  }
}

function earliest(a: number | undefined, b: number | undefined): number | undefined {
  if (a === undefined || b === undefined) return a ?? b
  return Math.min(a, b)
}

/** Omits zero counts as Go's omitempty does, except `ready` and `terminating`, which are pointers. */
function omitEmpty(status: JobStatus): JobStatus {
  const { active, succeeded, failed, conditions, startTime, ...rest } = status
  return {
    ...rest,
    ...(active ? { active } : {}),
    ...(succeeded ? { succeeded } : {}),
    ...(failed ? { failed } : {}),
    ...(conditions && conditions.length > 0 ? { conditions } : {}),
    ...(startTime === undefined ? {} : { startTime }),
    uncountedTerminatedPods: status.uncountedTerminatedPods ?? {},
  }
}
