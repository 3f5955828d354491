/** The scheduler's present, as the API objects show it. */
import type { Node, Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { isPodActive, podCondition, schedulingFailure } from '../../../main/api/machinery/pod.ts'
import { filterResults } from '../../../main/api/machinery/scheduler-message.ts'
import { schedulingEffects, taintText } from '../../../main/api/machinery/taints.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { counted } from '../../../main/text/number.ts'
import { prose, type Prose } from '../../../main/text/marked-text.ts'
import { markedName } from '../picture/marked-name.ts'
import { tense } from '../picture/tense.ts'
import { reasonText, taintMeaning } from './node-rows.ts'

export const isUsersPod = (pod: Pod): boolean => !isSystem(pod)

/** Chooses, from the pods without a node, those that still need one. The user's come first. */
export const waitingPods = (unassigned: readonly Pod[]): Pod[] =>
  unassigned.filter(isPodActive).sort((a, b) => Number(isUsersPod(b)) - Number(isUsersPod(a)))

export const fitsNowhere = (pod: Pod): boolean => podCondition(pod, 'PodScheduled')?.reason === 'Unschedulable'

/** Lists why a pod has no node, with a line for each result of the filters. */
export function waitReasons(pod: Pod): string[] {
  const { schedulingGates = [], schedulerName = 'default-scheduler' } = pod.spec ?? {}
  if (schedulingGates.length > 0) return schedulingGates.map(({ name }) => `Held back by the scheduling gate ${name}`)
  const message = schedulingFailure(pod)?.message
  if (!message)
    return [schedulerName === 'default-scheduler' ? 'Not tried yet' : `Asks for the scheduler ${schedulerName}`]
  return filterResults(message)
    .replace(/^0\/\d+ nodes are available: /, '')
    .split(/, (?=\d+ )/)
    .map((result) => {
      const [, count, reason] = /^(\d+) (.*)/s.exec(result) ?? []
      return reason ? `${counted(Number(count), 'node')}: ${reasonText(reason)}` : reasonText(result)
    })
}

/** Says what keeps ordinary pods off a node. It is empty if nothing does. */
export function nodeBarrier({ spec }: Node): string {
  if (spec?.unschedulable) return 'Cordoned: closed to new pods'
  const taints = (spec?.taints ?? []).filter(({ effect }) => schedulingEffects.includes(effect)).map(taintText)
  return taints.length === 0 ? '' : taintMeaning(taints) || `Has the taint ${taints.join(', ')}`
}

export function standingSentence(waiting: readonly Pod[]): Prose {
  const [first] = waiting
  const is = tense('is', 'was')
  if (!first) return `No pod ${is} waiting for a node.`
  const fits = tense('fits', 'fit')
  if (waiting.length === 1)
    return prose`Pod ${markedName(keyOf(first))} ${is} waiting${fitsNowhere(first) ? `, because no node ${fits} it` : ' for a node'}.`
  const reason = waiting.every(fitsNowhere) ? `, because no node ${fits} them` : ' for a node'
  return `${counted(waiting.length, 'pod')} ${tense('are', 'were')} waiting${reason}.`
}
