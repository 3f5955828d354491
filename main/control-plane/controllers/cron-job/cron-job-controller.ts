import { defineController, unhandled, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { CronJob, CronJobStatus, Job, ObjectReference } from '../../../api/generated/types.ts'
import { isTimeZone, parseCronSchedule, type CronSchedule } from '../../../api/kinds/batch/cron-schedule.ts'
import { cronJobKind } from '../../../api/kinds/batch/cron-job.ts'
import { jobKind } from '../../../api/kinds/batch/job.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { exponentialBounds } from '../../../api/machinery/metrics/buckets.ts'
import type { HistogramFamily } from '../../../api/machinery/metrics/metric-set.ts'
import { controllerOf, isControlledBy, keyOf, splitKey } from '../../../api/machinery/object.ts'
import { hasCause, isAlreadyExists, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime, timeOr0 } from '../../../api/machinery/time.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { controlledBy, indexByController } from '../framework/owner-index.ts'
import {
  jobOf,
  jobsBeyondHistoryLimit,
  mostRecentDue,
  outcomeOf,
  planRun,
  rfc1123,
  syncDelayMs,
} from '../../../api/workloads/cron-job/plan.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { runsBetween } from '../../../api/workloads/cron-job/missed-runs.ts'
import { isNeverDue, scheduleTimeText, skipsRuns, staysSuspended, waitsForActiveJobs } from './decisions.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** Creates Jobs on a schedule. Follows ControllerV2 in pkg/controller/cronjob. */
export const cronJobController = defineController({
  name: 'cronjob-controller',
  noun: 'cronjob',
  workers: 5,
  failureLog: (key, error) => unhandled(`error syncing CronJobController ${key}, requeuing: ${error}`),
  setUp: (context, queue) => {
    const cronJobs = new CronJobs(context, queue)
    return (key) => cronJobs.sync(key)
  },
})

class CronJobs {
  readonly #context: ControllerContext
  readonly #cronJobs: Informer<CronJob>
  readonly #jobs: Informer<Job>
  /**
   * The last write of each CronJob and the resourceVersion it was based on. Used until the cache catches up, to avoid
   * duplicate events.
   */
  readonly #written = new Map<string, { readonly from: string; readonly result: CronJob }>()
  /** For each CronJob, the time up to which its skipped runs are no news. It decides nothing. */
  readonly #reportedUntil = new Map<string, number>()
  readonly #skewSeconds: HistogramFamily

  constructor(context: ControllerContext, queue: WorkQueue) {
    this.#context = context
    this.#skewSeconds = context.metrics.histogram(
      'cronjob_controller_job_creation_skew_duration_seconds',
      'STABLE',
      'Seconds by which a scheduled Job was created late',
      exponentialBounds(1, 2, 10),
      false,
    )
    this.#cronJobs = context.informers.of(cronJobKind)
    this.#jobs = context.informers.of(jobKind)
    indexByController(this.#jobs)
    this.#cronJobs.onChange({
      added: (each) => queue.add(keyOf(each)),
      updated: (each, old) => this.#updated(each, old, queue),
      deleted: (each) => queue.add(keyOf(each)),
    })
    const addOwner = (job: Job): void => {
      const controller = controllerOf(job)
      if (controller?.kind !== 'CronJob') return
      const owner = this.#cronJobs.get(job.metadata.namespace, controller.name)
      if (owner?.metadata.uid === controller.uid) queue.add(keyOf(owner))
    }
    this.#jobs.onChange({ added: addOwner, updated: addOwner, deleted: addOwner })
  }

  /** After a schedule change, waits for the next schedule time instead of starting missed runs. */
  #updated(cronJob: CronJob, old: CronJob, queue: WorkQueue): void {
    const { schedule, timeZone } = cronJob.spec
    if (schedule === old.spec.schedule && timeZone === old.spec.timeZone) return queue.add(keyOf(cronJob))
    const now = this.#context.process.clock.now()
    // The new schedule's earlier times were never due.
    this.#reportedUntil.set(keyOf(cronJob), now)
    try {
      const next = parseCronSchedule(schedule, timeZone).next(now)
      if (next === undefined) return this.#context.decided(keyOf(cronJob), isNeverDue(cronJob))
      queue.addAfter(keyOf(cronJob), next + syncDelayMs - now)
      this.#countDown(cronJob, cronJob.status ?? {}, next)
    } catch {
      this.#context.events.event(
        cronJob,
        'Warning',
        'UnParseableCronJobSchedule',
        `unparseable schedule for cronjob: ${schedule}`,
      )
    }
  }

  #countDown(cronJob: CronJob, status: CronJobStatus, next: number): void {
    const at = next + syncDelayMs
    this.#context.countDown(keyOf(cronJob), cronJobKind, cronJob, () => {
      const step = planRun(cronJob, status, next, at)
      if (cronJob.spec.suspend || step === 'missed') return undefined
      return {
        at,
        label: 'runs',
        event: 'the next run',
        sentence: prose`CronJob ${code(cronJob.metadata.name)} creates a Job`,
        ...(step === 'forbidden' && { condition: 'if its last Job has finished by then' }),
      }
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const cached = this.#cronJobs.get(namespace, name)
    if (!cached) {
      this.#written.delete(key)
      this.#reportedUntil.delete(key)
      return undefined
    }
    const written = this.#written.get(key)
    const cronJob = written && written.from === cached.metadata.resourceVersion ? written.result : cached
    const children = controlledBy(this.#jobs, cronJob.metadata.uid!)
    const status: CronJobStatus = { ...cronJob.status, active: [...(cronJob.status?.active ?? [])] }
    let outcome: Outcome
    let failure: unknown
    try {
      await this.#syncActiveJobs(cronJob, status, children)
      if (!cronJob.metadata.deletionTimestamp) outcome = await this.#run(cronJob, status)
    } catch (error) {
      failure = error
    }
    for (const job of jobsBeyondHistoryLimit(cronJob, children)) {
      this.#context.because(key, 'Job', () => historyReason(cronJob, job, children))
      await this.#delete(cronJob, status, job)
    }
    await this.#updateStatus(key, cached.metadata.resourceVersion!, cronJob, status)
    if (failure !== undefined) throw failure
    return outcome
  }

  /** Brings the list of active Jobs up to date. */
  async #syncActiveJobs(cronJob: CronJob, status: CronJobStatus, children: readonly Job[]): Promise<void> {
    const { events, client } = this.#context
    for (const job of children) {
      const { uid, name } = job.metadata
      const ended = outcomeOf(job)
      const listed = status.active!.some((each) => each.uid === uid)
      if (!listed && !ended) {
        // The cached CronJob may have a stale status.
        const fresh = await client.get(cronJobKind, cronJob.metadata.name, cronJob.metadata.namespace)
        if (fresh.status?.active?.some((each) => each.uid === uid)) continue
        events.event(
          cronJob,
          'Warning',
          'UnexpectedJob',
          `Saw a job that the controller did not create or forgot: ${name}`,
        )
      } else if (listed && ended) {
        remove(status, uid)
        events.event(cronJob, 'Normal', 'SawCompletedJob', `Saw completed job: ${name}, condition: ${ended}`)
      }
      const { completionTime } = job.status ?? {}
      if (ended === 'Complete' && completionTime && timeOr0(completionTime) > timeOr0(status.lastSuccessfulTime))
        status.lastSuccessfulTime = completionTime
    }
    for (const { uid, name = '', namespace } of [...status.active!]) {
      if (children.some((job) => job.metadata.uid === uid)) continue
      try {
        await client.get(jobKind, name, namespace)
      } catch (error) {
        if (!isNotFound(error)) throw error
        events.event(cronJob, 'Normal', 'MissingJob', `Active job went missing: ${name}`)
        remove(status, uid)
      }
    }
  }

  async #run(cronJob: CronJob, status: CronJobStatus): Promise<Outcome> {
    const { events, process } = this.#context
    const { spec } = cronJob
    if (spec.timeZone !== undefined && !isTimeZone(spec.timeZone)) {
      events.event(
        cronJob,
        'Warning',
        'UnknownTimeZone',
        `invalid timeZone: ${JSON.stringify(spec.timeZone)}: unknown time zone ${spec.timeZone}`,
      )
      return undefined
    }
    if (spec.suspend) return void this.#context.decided(keyOf(cronJob), staysSuspended(cronJob))
    if (spec.schedule.includes('TZ'))
      events.event(
        cronJob,
        'Warning',
        'UnsupportedSchedule',
        `CRON_TZ or TZ used in schedule ${JSON.stringify(spec.schedule)} is not officially supported, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details`,
      )
    let schedule: CronSchedule
    try {
      schedule = parseCronSchedule(spec.schedule, spec.timeZone)
    } catch (error) {
      events.event(
        cronJob,
        'Warning',
        'UnparseableSchedule',
        `unparseable schedule: ${JSON.stringify(spec.schedule)} : ${errorMessage(error)}`,
      )
      return undefined
    }
    const now = process.clock.now()
    const next = schedule.next(now)
    const outcome: Outcome = next === undefined ? undefined : { requeueAfterMs: next + syncDelayMs - now }
    if (next === undefined) this.#context.decided(keyOf(cronJob), isNeverDue(cronJob))
    else this.#countDown(cronJob, status, next)
    const { at, tooManyMissed } = mostRecentDue(cronJob, schedule, now)
    if (tooManyMissed)
      events.event(
        cronJob,
        'Warning',
        'TooManyMissedTimes',
        'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
      )
    if (at === undefined) {
      this.#reportSkipped(cronJob, schedule, now + 1)
      return outcome
    }
    const step = planRun(cronJob, status, at, now)
    const due = prose`the schedule ${code(spec.schedule)} was due at ${scheduleTimeText(at)}`
    if (step === 'missed') {
      this.#reportSkipped(cronJob, schedule, at + 1)
      events.event(cronJob, 'Warning', 'MissSchedule', `Missed scheduled time to start a job: ${rfc1123(at)}`)
      return outcome
    }
    if (step === 'started') return outcome
    if (step === 'forbidden') {
      this.#context.decided(keyOf(cronJob), waitsForActiveJobs(cronJob, status.active!))
      events.event(
        cronJob,
        'Normal',
        'JobAlreadyActive',
        'Not starting job because prior execution is running and concurrency policy is Forbid',
      )
      return outcome
    }

    if (step === 'replace') {
      this.#context.because(keyOf(cronJob), 'Job', () => prose`${due}, and ${code('concurrencyPolicy')} is Replace`)
      await this.#deleteActive(cronJob, status)
    }
    this.#context.because(keyOf(cronJob), 'Job', () => due)
    const job = await this.#create(cronJob, status, at)
    if (job) {
      status.active!.push(referenceTo(job))
      status.lastScheduleTime = formatTime(at)
    }
    // After the Job, because a run that starts by itself begins the story.
    this.#reportSkipped(cronJob, schedule, at)
    return outcome
  }

  /** Records the schedule times before `until` that got no Job, each once. Upstream passes over them in silence. */
  #reportSkipped(cronJob: CronJob, schedule: CronSchedule, until: number): void {
    const key = keyOf(cronJob)
    const lastRun = timeOr0(cronJob.status?.lastScheduleTime ?? cronJob.metadata.creationTimestamp)
    const times = runsBetween(schedule, Math.max(lastRun, this.#reportedUntil.get(key) ?? 0), until)
    if (times.length === 0) return
    this.#reportedUntil.set(key, until - 1)
    this.#context.decided(key, skipsRuns(cronJob, times, this.#context.process.clock.now()))
  }

  async #deleteActive(cronJob: CronJob, status: CronJobStatus): Promise<void> {
    const { client, events } = this.#context
    for (const { name = '', namespace } of [...status.active!]) {
      let job: Job
      try {
        job = await client.get(jobKind, name, namespace)
      } catch (error) {
        events.event(cronJob, 'Warning', 'FailedGet', `Get job: ${errorMessage(error)}`)
        throw error
      }
      if (!(await this.#delete(cronJob, status, job))) throw new Error(`could not replace job ${namespace}/${name}`)
    }
  }

  /**
   * Creates the Job for that time, or finds the one from an earlier sync whose status update failed. Undefined if it
   * must not be added to status.active.
   */
  async #create(cronJob: CronJob, status: CronJobStatus, at: number): Promise<Job | undefined> {
    const { client, events } = this.#context
    const wanted = jobOf(cronJob, at)
    try {
      const made = await client.create(jobKind, wanted)
      events.event(cronJob, 'Normal', 'SuccessfulCreate', `Created job ${made.metadata.name}`)
      this.#skewSeconds.observe((timeOr0(made.metadata.creationTimestamp) - at) / 1000)
      return made
    } catch (error) {
      if (isAlreadyExists(error)) {
        const job = await client.get(jobKind, wanted.metadata.name, wanted.metadata.namespace)
        const ours = isControlledBy(job, cronJob) && !status.active!.some((each) => each.uid === job.metadata.uid)
        return ours ? job : undefined
      }
      if (!hasCause(error, 'NamespaceTerminating'))
        events.event(cronJob, 'Warning', 'FailedCreate', `Error creating job: ${errorMessage(error)}`)
      throw error
    }
  }

  async #delete(cronJob: CronJob, status: CronJobStatus, job: Job): Promise<boolean> {
    const { client, events } = this.#context
    const { name, namespace, uid } = job.metadata
    try {
      await client.delete(jobKind, name, namespace, { propagationPolicy: 'Background' })
    } catch (error) {
      events.event(cronJob, 'Warning', 'FailedDelete', `Deleted job: ${errorMessage(error)}`)
      return false
    }
    remove(status, uid)
    events.event(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`)
    return true
  }

  async #updateStatus(key: string, from: string, cronJob: CronJob, wanted: CronJobStatus): Promise<void> {
    const { active, ...rest } = wanted
    const status: CronJobStatus = active && active.length > 0 ? { ...rest, active } : rest
    if (semanticEqual(cronJob.status ?? {}, status)) return
    this.#context.because(
      key,
      'CronJob',
      () => prose`CronJob ${code(cronJob.metadata.name)} has ${counted(active?.length ?? 0, 'active Job')}`,
    )
    this.#written.set(key, {
      from,
      result: await this.#context.client.update(cronJobKind, { ...cronJob, status }, { subresource: 'status' }),
    })
  }
}

function historyReason({ spec }: CronJob, job: Job, jobs: readonly Job[]): Prose {
  const field = outcomeOf(job) === 'Failed' ? 'failedJobsHistoryLimit' : 'successfulJobsHistoryLimit'
  const alike = jobs.filter((each) => outcomeOf(each) === outcomeOf(job))
  return prose`the CronJob has ${counted(alike.length, outcomeOf(job) === 'Failed' ? 'failed Job' : 'successful Job')}, and its ${code(field)} is ${spec[field]}`
}

function remove(status: CronJobStatus, uid: string | undefined): void {
  status.active = (status.active ?? []).filter((each) => each.uid !== uid)
}

function referenceTo(job: Job): ObjectReference {
  const { name, namespace, uid, resourceVersion } = job.metadata
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    name,
    namespace: namespace ?? '',
    uid: uid ?? '',
    resourceVersion: resourceVersion ?? '',
  }
}
