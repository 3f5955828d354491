import { defineController } from '../../../api/client/controller.ts'
import type { Job } from '../../../api/generated/types.ts'
import { jobKind } from '../../../api/kinds/batch/job.ts'
import { exponentialBounds } from '../../../api/machinery/metrics/buckets.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { parseTime } from '../../../api/machinery/time.ts'
import { emitWait, objectKeyOf } from '../../../api/machinery/component-record.ts'
import { code, prose } from '../../../text/marked-text.ts'

/** Deletes Jobs and their pods ttlSecondsAfterFinished after they finish. Follows pkg/controller/ttlafterfinished. */
export const ttlAfterFinishedController = defineController({
  name: 'ttl-after-finished-controller',
  noun: 'job',
  queueName: 'ttl_jobs_to_delete',
  workers: 5,
  setUp: ({ process, client, informers, metrics, countDown, because }, queue) => {
    const deletionSeconds = metrics.histogram(
      'ttl_after_finished_controller_job_deletion_duration_seconds',
      'ALPHA',
      'Seconds from the end of the TTL of a Job to its deletion',
      exponentialBounds(0.1, 2, 14),
      false,
    )
    const jobs = informers.of(jobKind)
    const countDownTtl = (job: Job): void =>
      countDown(keyOf(job), jobKind, job, () => {
        const { namespace, name } = job.metadata
        const at = expiryOf(jobs.get(namespace, name) ?? job)
        if (at === undefined) return undefined
        return {
          at,
          label: 'deleted',
          event: 'the deletion',
          sentence: prose`Job ${code(name)} is deleted with its pods`,
        }
      })
    const add = (job: Job): void => {
      const at = expiryOf(job)
      if (at === undefined) return
      queue.addAfter(keyOf(job), at - process.clock.now())
      countDownTtl(job)
    }
    jobs.onChange({ added: add, updated: add })
    return async (key) => {
      const { namespace, name } = splitKey(key)
      const cached = jobs.get(namespace, name)
      if (!cached || expiryOf(cached) === undefined) return undefined
      try {
        // The cache may be stale, and the TTL may have been extended.
        const job = await client.get(jobKind, name, namespace)
        const at = expiryOf(job)
        if (at === undefined) return undefined
        if (at > process.clock.now()) {
          countDownTtl(job)
          return { requeueAfterMs: at - process.clock.now() }
        }
        because(
          key,
          'Job',
          () => `the Job has finished, and its time to live of ${job.spec?.ttlSecondsAfterFinished} s is over`,
        )
        emitWait(
          process,
          objectKeyOf('Job', job),
          'of time to live',
          at - job.spec!.ttlSecondsAfterFinished! * 1000,
          at,
        )
        await client.delete(jobKind, name, namespace, {
          propagationPolicy: 'Foreground',
          preconditions: { uid: job.metadata.uid!, resourceVersion: job.metadata.resourceVersion! },
        })
        deletionSeconds.observe((process.clock.now() - at) / 1000)
      } catch (error) {
        if (!isNotFound(error)) throw error
      }
      return undefined
    }
  },
})

/** When the Job expires; undefined if it is unfinished, is being deleted or has no TTL. */
function expiryOf(job: Job): number | undefined {
  const ttl = job.spec?.ttlSecondsAfterFinished
  if (ttl === undefined || job.metadata.deletionTimestamp) return undefined
  const end = job.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
  const at = parseTime(end?.lastTransitionTime)
  return at === undefined ? undefined : at + ttl * 1000
}
