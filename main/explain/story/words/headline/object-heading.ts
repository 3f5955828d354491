/** The heading for one object that has settled, such as a workload or a pod. */
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { kindOfKey } from '../../../../api/machinery/component-record.ts'
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import { counted } from '../../../../text/number.ts'
import { gone } from '../../../observer/history/standing.ts'
import { isOf } from '../../acts/event.ts'
import type { Entry } from '../../outcome/entries.ts'
import { newImage, type PodChanges } from '../../outcome/pod-changes.ts'
import { isRolledBack } from '../../outcome/recovery.ts'
import { firstResult, isOneOf, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { nameOf } from './heading.ts'

interface Workload {
  readonly object: ObjectKey
  readonly pods: PodChanges
  readonly outcome: StoryOutcome
}

function rolledBack({ object, pods, outcome }: Workload): Prose | undefined {
  if (!isRolledBack(outcome, object) || outcome.openDecisions.some(({ about }) => about[0] === object)) return undefined
  if (pods.created.size === 0) return prose`${nameOf(object)} was rolled back, and needs no new pods`
  const image = newImage(pods)
  return prose`${nameOf(object)} was rolled back to ${image ? code(image) : 'an earlier revision'}`
}

function podsReplaced({ object, pods, outcome }: Workload): Prose | undefined {
  if (pods.started.size === 0 || pods.stopped.size === 0 || kindOfKey(object) === 'Pod') return undefined
  if (outcome.openDecisions.some(({ about }) => about[0] === object))
    return prose`${nameOf(object)} has updated only some of its pods`
  const image = pods.started.size >= (pods.desired ?? 0) ? newImage(pods) : undefined
  if (image) return prose`${nameOf(object)} now runs ${code(image)}`
  const started = counted(pods.started.size, 'pod')
  if (pods.started.size === pods.stopped.size) return prose`${nameOf(object)} has replaced ${started}`
  return prose`${nameOf(object)} has started ${started} and stopped ${pods.stopped.size}`
}

function scaled({ object, outcome }: Workload): Prose | undefined {
  const scale = outcome.events.filter(isOf('scaled')).findLast(({ write }) => write!.object === object)?.act
  return scale && prose`${nameOf(object)} now has ${scale.to > 0 ? counted(scale.to, 'pod') : 'no pods'}`
}

function podsStopped({ object, pods, outcome }: Workload): Prose | undefined {
  const count = pods.stopped.size - pods.created.size
  if (count <= 0 || outcome.events.some(isOf('resumed'))) return undefined
  return prose`${nameOf(object)} has stopped ${counted(count, 'pod')}`
}

function runningAfterRestart({ object, pods, outcome }: Workload): Prose | undefined {
  const hasRestarted = outcome.events
    .filter(isOf('called'))
    .some(({ act, about }) => act.isRestart && pods.created.has(about[0]!))
  return hasRestarted ? prose`${nameOf(object)} is running after a container restarted` : undefined
}

function createdWithoutPods({ object, pods }: Workload): Prose | undefined {
  return pods.desired === 0 || kindOfKey(object) === 'CronJob' ? prose`${nameOf(object)} was created` : undefined
}

export const workloadHeadingRules: readonly StoryRule<Workload, Prose>[] = [
  rolledBack,
  podsReplaced,
  scaled,
  podsStopped,
  runningAfterRestart,
  createdWithoutPods,
]

export function objectHeading({ object, standing }: Entry, outcome: StoryOutcome): Prose {
  const [name, kind] = [nameOf(object), kindOfKey(object)]
  if (standing === gone) return prose`${name} is gone`
  if (standing.mark === 'completed' && isOneOf(kind, 'Pod', 'Job')) return prose`${name} has completed`
  const pods = outcome.podChanges.get(object)
  if (pods) return firstResult(workloadHeadingRules, { object, pods, outcome }) ?? prose`${name} is running`
  return isOneOf(kind, 'Pod', 'Deployment') ? prose`${name} is running` : prose`${name} is no longer waiting`
}
