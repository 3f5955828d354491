import type { Informer } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Pod, PodDisruptionBudget, PodDisruptionBudgetStatus } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { podDisruptionBudgetKind } from '../../../api/kinds/policy/pod-disruption-budget.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { cachedSelectorOf, matchesSelector } from '../../../api/machinery/labels.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isConflict, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { OwnerScales } from './owner-scale.ts'
import {
  countsOwners,
  disruptedOf,
  expectationOf,
  failedStatus,
  healthyCount,
  selectorText,
  staleDisruptionInMs,
  statusFor,
} from '../../../api/kinds/policy/disruption-status.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'

/** Prefixes the queue keys of pods whose DisruptionTarget condition may be stale. */
const stalePrefix = 'stale '

/**
 * Computes the status of PodDisruptionBudgets, including how many pods may be evicted. Follows
 * pkg/controller/disruption.
 */
export const disruptionController = defineController({
  name: 'disruption-controller',
  eventSource: 'controllermanager',
  noun: 'poddisruptionbudget',
  queueName: 'disruption',
  workers: 1,
  failureLog: (key, err) => ({ text: 'Error syncing PodDisruptionBudget, requeuing', fields: { key, err } }),
  setUp: (context, queue) => {
    const controller = new DisruptionController(context, queue)
    return (key) => controller.sync(key)
  },
})

class DisruptionController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #budgets: Informer<PodDisruptionBudget>
  readonly #pods: Informer<Pod>
  readonly #scales: OwnerScales

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { client, informers, process } = context
    this.#context = context
    this.#queue = queue
    this.#budgets = informers.of(podDisruptionBudgetKind)
    this.#pods = informers.of(podKind)
    this.#scales = new OwnerScales(client, process.clock, informers)
    const add = (budget: PodDisruptionBudget): void => queue.add(keyOf(budget))
    this.#budgets.onChange({ added: add, updated: add, deleted: add })
    const enqueue = (pod: Pod): void => {
      this.#enqueueBudgetFor(pod)
      const staleInMs = staleDisruptionInMs(pod, process.clock.now())
      if (staleInMs !== undefined) queue.addAfter(stalePrefix + keyOf(pod), staleInMs)
    }
    this.#pods.onChange({ added: enqueue, updated: enqueue, deleted: (pod) => this.#enqueueBudgetFor(pod) })
  }

  async sync(key: string): Promise<Outcome> {
    if (key.startsWith(stalePrefix)) return this.#clearStale(key.slice(stalePrefix.length))
    const { namespace, name } = splitKey(key)
    const budget = this.#budgets.get(namespace, name)
    if (!budget) return undefined
    try {
      return await this.#trySync(budget)
    } catch (error) {
      // A conflict only means that the cache lags.
      if (isConflict(error)) throw error
      this.#context.process.journal.error('Failed to sync PDB', { podDisruptionBudget: key, err: error })
      this.#context.because(key, 'PodDisruptionBudget', () => 'the expected number of pods cannot be computed')
      await this.#write(budget, failedStatus(budget, errorMessage(error), this.#context.process.clock.now()))
      return undefined
    }
  }

  async #trySync(budget: PodDisruptionBudget): Promise<Outcome> {
    const { events, process } = this.#context
    const now = process.clock.now()
    const pods = this.#podsOf(budget)
    if (pods.length === 0) events.event(budget, 'Normal', 'NoPods', 'No matching pods found')
    let scale = 0
    if (countsOwners(budget)) {
      try {
        const { replicas, unmanaged } = await this.#scales.of(pods)
        scale = replicas
        if (unmanaged.length > 0) {
          events.event(
            budget,
            'Warning',
            'UnmanagedPods',
            `Pods selected by this PodDisruptionBudget (selector: ${selectorText(budget.spec?.selector)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`,
          )
        }
      } catch (error) {
        events.event(
          budget,
          'Warning',
          'CalculateExpectedPodCountFailed',
          `Failed to calculate the number of expected pods: ${errorMessage(error)}`,
        )
        throw error
      }
    }
    const disrupted = disruptedOf(budget, pods, now)
    // Upstream names the namespace twice.
    const { namespace } = budget.metadata
    for (const pod of disrupted.overdue)
      events.event(
        pod,
        'Warning',
        'NotDeleted',
        `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`,
      )
    const status = statusFor(
      budget,
      expectationOf(budget, pods.length, scale),
      healthyCount(pods, disrupted.pods, now),
      disrupted.pods,
      now,
    )
    if (status) {
      this.#context.because(
        keyOf(budget),
        'PodDisruptionBudget',
        () =>
          `the budget needs ${counted(status.desiredHealthy ?? 0, 'healthy pod')} and has ${status.currentHealthy ?? 0}`,
      )
      await this.#write(budget, status)
      if (status.disruptionsAllowed === 0 && pods.length > 0)
        this.#context.decided(keyOf(budget), {
          type: 'acts',
          object: objectKeyOf('PodDisruptionBudget', budget),
          isMinor: true,
          saw: prose`PodDisruptionBudget ${code(budget.metadata.name)} needs ${counted(status.desiredHealthy ?? 0, 'healthy pod')} and has ${status.currentHealthy ?? 0}`,
          action: 'allows no eviction of a healthy pod',
        })
    }
    return disrupted.recheckAt === undefined
      ? undefined
      : { requeueAfterMs: Math.max(1, disrupted.recheckAt - now + 1) }
  }

  /**
   * Uses the resourceVersion that the status was computed from, because the Eviction API decrements the same status.
   */
  async #write(budget: PodDisruptionBudget, status: PodDisruptionBudgetStatus): Promise<void> {
    await this.#context.client.update(podDisruptionBudgetKind, { ...budget, status }, { subresource: 'status' })
  }

  #podsOf({ metadata, spec }: PodDisruptionBudget): readonly Pod[] {
    const selector = cachedSelectorOf(spec?.selector)
    return this.#pods.list(metadata.namespace).filter((pod) => matchesSelector(selector, pod.metadata.labels))
  }

  #enqueueBudgetFor(pod: Pod): void {
    const { namespace, name, labels } = pod.metadata
    const [budget, ...more] = this.#budgets
      .list(namespace)
      .filter(({ spec }) => matchesSelector(cachedSelectorOf(spec?.selector), labels))
    if (!budget) return
    if (more.length > 0) {
      const { events, process } = this.#context
      const message = `Pod ${quote(namespace!)}/${quote(name)} matches multiple PodDisruptionBudgets.  Chose ${quote(budget.metadata.name)} arbitrarily.`
      process.journal.warning(message)
      events.event(pod, 'Warning', 'MultiplePodDisruptionBudgets', message)
    }
    this.#queue.add(keyOf(budget))
  }

  /** Resets the DisruptionTarget condition of a pod that was not deleted after all. */
  async #clearStale(key: string): Promise<Outcome> {
    const { client, process } = this.#context
    const { namespace, name } = splitKey(key)
    const pod = this.#pods.get(namespace, name)
    const staleInMs = pod && staleDisruptionInMs(pod, process.clock.now())
    if (!pod || staleInMs === undefined) return undefined
    if (staleInMs > 0) return { requeueAfterMs: staleInMs }
    this.#context.because(stalePrefix + key, 'Pod', () => 'the pod was marked for disruption, but not deleted')
    const { uid, resourceVersion } = pod.metadata
    const condition = {
      type: 'DisruptionTarget',
      status: 'False',
      lastTransitionTime: formatTime(process.clock.now()),
      reason: null,
      message: null,
    }
    try {
      await client.patch(
        podKind,
        name,
        namespace,
        'strategic',
        { metadata: { uid, resourceVersion }, status: { conditions: [condition] } },
        { subresource: 'status' },
      )
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
    process.journal.info('Reset stale DisruptionTarget condition to False', { pod: key })
    return undefined
  }
}
