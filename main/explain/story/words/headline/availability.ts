/** Sentences about the availability of a workload's pods, Service and live traffic. */
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { counted } from '../../../../text/number.ts'
import { lengthText } from '../../../../text/time.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { listedNames, objectsText } from '../../acts/phrases.ts'
import type { ServiceCourse } from '../../outcome/clients.ts'
import { isWorkload } from '../../outcome/entries.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import type { RequestCourse } from '../../outcome/requests.ts'

export function requestsText({ target, losses, unansweredSince }: RequestCourse, isOver: boolean): Prose {
  const name = objectsText([target])
  if (!isOver && losses.some(({ until }) => until === undefined)) return prose`Requests to ${name} are failing.`
  const failed = losses.reduce((sum, loss) => sum + loss.failed, 0)
  if (failed === 0 && unansweredSince !== undefined) return prose`Some requests to ${name} have no answer yet.`
  return prose`${failed > 0 ? counted(failed, 'request') : 'No requests'} to ${name} failed.`
}

/** Describes the time in which a Service's clients could not connect. */
export function downtimeText({ service, after, emptyMs, refused }: ServiceCourse): Prose | undefined {
  const name = objectsText([service])
  if (after === 0) return prose`${name} has no ready endpoints, so its clients cannot connect.`
  if (emptyMs > 0) return prose`${name} had no ready endpoints for ${lengthText(emptyMs)}.`
  return refused.length > 0 ? prose`Connections from ${objectsText(refused)} to ${name} failed.` : undefined
}

export function serviceText({ service, before, after, least }: ServiceCourse): Prose | undefined {
  const name = objectsText([service])
  const endpoints = counted(after, 'ready endpoint')
  if (least === 0 && (before > 0 || after === 0)) return undefined
  if (before !== after) return prose`${name} now has ${endpoints}${before > 0 ? ` instead of ${before}` : ''}.`
  if (least < before) return prose`For a while, ${name} had only ${counted(least, 'ready endpoint')}.`
  return prose`${name} had at least ${endpoints} the whole time.`
}

/** States how many pods stayed ready during a rollout. */
export function minimumReadyText({ podChanges, results }: StoryOutcome): string | undefined {
  const [only, ...others] = results.filter(isWorkload)
  const { ready = [], started, stopped } = (only && podChanges.get(only.object)) ?? {}
  if (others.length > 0 || !started?.size || !stopped?.size || !ready[0]) return undefined
  const least = ready.reduce((a, b) => Math.min(a, b))
  return least === 0
    ? 'For a while, no pod was ready.'
    : `At least ${counted(least, 'pod')} stayed ready the whole time.`
}

/** Describes the pods that were replaced although their workload did not change. */
export function movedText(
  { podChanges, edits }: StoryOutcome,
  isIncluded: (family: ObjectKey) => boolean,
): Prose | undefined {
  const moved = [...podChanges].filter(
    ([family, { started, stopped }]) =>
      started.size > 0 && stopped.size > 0 && isIncluded(family) && !edits.some(({ object }) => object === family),
  )
  const pods = moved.flatMap(([, { started }]) => [...started.values()])
  if (pods.length === 0) return undefined
  const nodes = listedNames(pods.map(({ node }) => node!).sort())
  const workloads = objectsText(moved.map(([family]) => family))
  const replacement = pods.length > 1 ? 'were replaced by new pods' : 'was replaced by a new pod'
  return prose`${counted(pods.length, 'pod')} of ${workloads} ${replacement} on ${nodes}`
}
