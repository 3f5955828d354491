import { asSentence } from '../../../../../preload/contract/letter-case.ts'
import type { ShownFinding } from '../../../../../preload/contract/finding.ts'
import type { AppAssumptions, ObjectId } from '../../../../../preload/contract/rehearsal.ts'
import type {
  DaemonSet,
  Deployment,
  HorizontalPodAutoscaler,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  PodSpec,
  Service,
  StatefulSet,
} from '../../../../api/generated/types.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import type { Kind } from '../../../../api/kinds/kind.ts'
import { kindFor } from '../../../../api/kinds/registry.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import { isPodReady, podCondition } from '../../../../api/machinery/pod.ts'
import { labSnapshot } from '../../../../cluster/lab-snapshot.ts'
import { shownFinding } from '../../../../explain/diagnosis/brief.ts'
import { findingsOf } from '../../../../explain/diagnosis/findings.ts'
import { unmarked } from '../../../../text/marked-text.ts'
import { assumptionsFor } from '../../input/input.ts'
import { runningContainersOf, type Workload } from '../../input/workloads.ts'
import type { Problem, WorkloadResult } from '../../report/run-result.ts'
import type { Stage } from './stage.ts'
import { filterResults } from '../../../../api/machinery/scheduler-message.ts'

/** The fields of any workload. */
export type Live = KubeObject & {
  readonly spec?: Partial<Deployment['spec'] & StatefulSet['spec'] & DaemonSet['spec']>
  readonly status?: Partial<Deployment['status'] & StatefulSet['status'] & DaemonSet['status']>
}

interface Holdup {
  /** Whole sentences, but the first starts with a small letter, so that it can follow a colon. */
  readonly text: string
  readonly finding: ShownFinding | undefined
  readonly messages: string
  readonly isUnschedulable: boolean
}

/** Longer than the periods of the autoscaler and of eviction retries. */
const idleMs = 20_000
const waitMaxMs = 3_600_000

export const autoscalerKind = (): Kind => kindFor('autoscaling', 'HorizontalPodAutoscaler')!

/** A workload in a running cluster, and its result. */
export class Subject {
  readonly id: ObjectId
  readonly key: string
  readonly kind: Kind
  readonly services: readonly Service[]
  readonly budgets: readonly PodDisruptionBudget[]
  readonly app: AppAssumptions
  readonly result: WorkloadResult
  readonly #stage: Stage

  constructor(stage: Stage, { id, key, services, budgets }: Omit<Workload, 'object' | 'spec'>) {
    this.#stage = stage
    this.id = id
    this.key = key
    this.kind = id.kind === 'Pod' ? podKind : kindFor(id.kind === 'Job' ? 'batch' : 'apps', id.kind)!
    this.services = services
    this.budgets = budgets
    this.app = assumptionsFor(stage.run.assumptions, id)
    this.result = { key, requests: 0, lost: 0, unavoidable: 0, causes: [], problems: [], targets: [], measured: {} }
  }

  get isActive(): boolean {
    return this.result.skipped === undefined && this.result.notTested === undefined
  }

  get live(): Live | undefined {
    return this.#stage.objects.get<Live>(this.kind, this.id.namespace, this.id.name)
  }

  get autoscaler(): HorizontalPodAutoscaler | undefined {
    return this.#stage.objects
      .list<HorizontalPodAutoscaler>(autoscalerKind(), this.id.namespace)
      .find(({ spec }) => spec?.scaleTargetRef.kind === this.id.kind && spec.scaleTargetRef.name === this.id.name)
  }

  get desired(): number {
    const { live } = this
    if (this.id.kind === 'DaemonSet') return live?.status?.desiredNumberScheduled ?? 0
    const replicas = live?.spec?.replicas ?? 1
    return replicas === 0 ? 0 : Math.max(replicas, this.autoscaler?.spec?.minReplicas ?? 1)
  }

  /** The ReadWriteOnce claim of a workload with one replica. Its next pod can start only when the last has stopped. */
  get exclusiveClaim(): string | undefined {
    if (this.desired !== 1 || this.id.kind === 'DaemonSet') return undefined
    const isExclusive = (name: string): boolean =>
      this.#stage.objects
        .get<PersistentVolumeClaim>({ group: '', kind: 'PersistentVolumeClaim' }, this.id.namespace, name)
        ?.spec?.accessModes?.every((mode) => mode.startsWith('ReadWriteOnce')) ?? false
    return this.live?.spec?.template?.spec?.volumes
      ?.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])
      .find(isExclusive)
  }

  /** Its pods that have not ended. */
  pods(): Pod[] {
    return this.#stage.objects
      .list<Pod>(podKind, this.id.namespace)
      .filter(
        (pod) =>
          pod.metadata.name.startsWith(this.id.name.slice(0, 50)) &&
          (pod.metadata.deletionTimestamp || !['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) &&
          this.#stage.ownerOf(pod) === this.key,
      )
  }

  /** Whether it has all its replicas, up to date and Ready, and no others. */
  isSettled(): boolean {
    const { live } = this
    if (!live) return false
    const { kind } = this.id
    if (kind !== 'Pod' && (live.status?.observedGeneration ?? 0) < (live.metadata.generation ?? 0)) return false
    const [pods, desired] = [this.pods(), this.desired]
    if (pods.length !== desired || !pods.every((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp))
      return false
    const { spec, status } = live
    if (kind === 'Pod' || kind === 'ReplicaSet' || spec?.paused || spec?.updateStrategy?.type === 'OnDelete')
      return true
    const updated = status?.updatedReplicas ?? status?.updatedNumberScheduled ?? 0
    return updated >= desired - (spec?.updateStrategy?.rollingUpdate?.partition ?? 0)
  }

  /** How long it may go without any change to its pods, and still be making progress. */
  patienceMs(): number {
    const patience = (pod: Pod): number => {
      const spec = pod.spec!
      if (pod.metadata.deletionTimestamp) return (spec.terminationGracePeriodSeconds ?? 30) + 10
      return spec.nodeName && !isPodReady(pod) ? this.#startSeconds(spec) : 0
    }
    return idleMs + 1000 * ((this.live?.spec?.minReadySeconds ?? 0) + Math.max(0, ...this.pods().map(patience)))
  }

  #startSeconds(spec: PodSpec): number {
    return runningContainersOf(spec)
      .flatMap(({ startupProbe, readinessProbe }) => [startupProbe, readinessProbe])
      .reduce(
        (sum, probe) =>
          sum +
          this.app.startupSeconds +
          (probe
            ? (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds ?? 10) * ((probe.successThreshold ?? 1) + 1)
            : 0),
        30,
      )
  }

  checkOutage(): void {
    if (this.result.startedAtMs === undefined) return
    if (!this.pods().some((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp)) this.result.hadOutage = true
  }

  begin(): void {
    this.result.startedAtMs ??= this.#stage.elapsedMs
  }

  report(kind: Problem['kind'], title: string, cause: string, messages?: string): void {
    this.result.problems.push({ kind, title, cause, messages, atMs: this.#stage.elapsedMs })
  }

  /** What keeps it from settling: the state of its pods, and the diagnosis' finding. */
  obstacle(): Holdup {
    const waiting = this.pods().filter((pod) => !isPodReady(pod) && !pod.metadata.deletionTimestamp)
    const unscheduled = waiting.find((pod) => podCondition(pod, 'PodScheduled')?.status === 'False')
    const pod = unscheduled ?? waiting[0]
    const state = unscheduled ? 'cannot be scheduled' : 'is not Ready'
    const fact = pod ? `pod ${pod.metadata.name} ${state}` : `it has ${this.pods().length} of ${this.desired} pods`
    const snapshot = labSnapshot(this.#stage.cluster)
    const found = findingsOf(snapshot).findingFor(snapshot.find({ ...this.id, group: this.kind.group }))
    const finding = found && shownFinding(found)
    const scheduling = unscheduled && podCondition(unscheduled, 'PodScheduled')?.message
    return {
      text: finding ? `${fact}. ${unmarked(finding.cause)}` : `${fact}.`,
      finding,
      messages: filterResults(scheduling ?? '') || (found?.evidence.map(({ text }) => text).join('\n') ?? ''),
      isUnschedulable: unscheduled !== undefined,
    }
  }
}

/**
 * Waits until `done`, for as long as the subjects make progress. Returns false if they stop, or if they are still
 * changing after an hour, which marks them as not tested.
 */
export async function whileProgressing(
  stage: Stage,
  subjects: readonly Subject[],
  done: () => boolean,
): Promise<boolean> {
  const start = stage.elapsedMs
  const seen = new Set<string>()
  let changedAt = start
  while (!done()) {
    const now = stage.elapsedMs
    const { size } = seen
    // A state that a pod has been in before, as in a crash loop, is no progress.
    for (const pod of subjects.flatMap((subject) => subject.pods()))
      seen.add(`${pod.metadata.uid} ${pod.spec?.nodeName} ${isPodReady(pod)} ${pod.metadata.deletionTimestamp}`)
    if (seen.size > size) {
      changedAt = now
      for (const subject of subjects) subject.checkOutage()
    }
    if (now - changedAt > idleMs && subjects.every((subject) => now - changedAt > subject.patienceMs())) return false
    if (now - start > waitMaxMs) {
      for (const { result } of subjects) result.notTested ??= 'It was still changing after an hour of simulated time.'
      return false
    }
    await stage.sleep(500)
  }
  return true
}

/** Waits until the subject has settled, and reports a finding if it does not. */
export async function expectSettled(stage: Stage, subject: Subject, action: 'rollout' | 'recovery'): Promise<void> {
  if ((await whileProgressing(stage, [subject], () => subject.isSettled())) || !subject.isActive) return
  const { text, messages, isUnschedulable } = subject.obstacle()
  if (action === 'rollout') subject.report('rollout-stuck', 'The rollout never ends', asSentence(text), messages)
  else if (isUnschedulable)
    subject.report('unschedulable', 'A replacement pod cannot be scheduled', asSentence(text), messages)
  else subject.report('rollout-stuck', 'It never gets all its replicas back', asSentence(text), messages)
}
