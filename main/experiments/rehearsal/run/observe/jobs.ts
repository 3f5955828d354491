import { asSentence } from '../../../../../preload/contract/letter-case.ts'
import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import type { Job, Pod } from '../../../../api/generated/types.ts'
import { parseGroupVersion } from '../../../../api/machinery/object.ts'
import { hooksOf, idOf, isWorkload, keyOfId } from '../../input/objects.ts'
import type { Stage } from './stage.ts'
import { Subject } from './subject.ts'

/** A Job's placeholders succeed at once, so one that takes this long cannot start. */
export const jobLimitMs = 60_000

/** Records why a Job, or a pod that runs to completion, has not finished. */
export function recordUnfinished(stage: Stage, object: RehearsalObject): void {
  const id = idOf(object, stage.run.namespace)
  const { text } = new Subject(stage, { id, key: keyOfId(id), services: [], budgets: [] }).obstacle()
  stage.unfinishedJobs.push({ ...id, reason: asSentence(text) })
}

/** Waits for the release's Jobs, other than its hooks. Call it last, so that it changes no measurement. */
export async function checkJobs(stage: Stage, objects: readonly RehearsalObject[]): Promise<void> {
  const isWaiting = ({ apiVersion, kind, metadata }: RehearsalObject): boolean => {
    const { group } = parseGroupVersion(apiVersion)
    const live = stage.objects.get({ group, kind }, metadata.namespace, metadata.name ?? '')
    if (!live) return false
    if (kind === 'Pod') return (live as Pod).status?.phase === 'Pending'
    const { spec, status } = live as Job
    return !spec?.suspend && spec?.parallelism !== 0 && !status?.succeeded && !status?.completionTime
  }
  const jobs = objects.filter(
    (each) =>
      ['batch/v1 Job', 'v1 Pod'].includes(`${each.apiVersion} ${each.kind}`) &&
      !isWorkload(each) &&
      hooksOf(each).length === 0,
  )
  await stage.until(() => !jobs.some(isWaiting), jobLimitMs)
  for (const job of jobs.filter(isWaiting)) recordUnfinished(stage, job)
}
