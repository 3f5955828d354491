import type { ObservedReconcile, ObservedWrite, WokenLoop, WriteGroup } from '../../../preload/contract/dashboards.ts'
import type { Comparison } from '../../../preload/contract/topics/controllers.ts'
import { counted, countText, kindCount } from '../../../main/text/number.ts'
import { listText } from '../picture/words.ts'

/** The reconciles of one command that made the same correction for the same key. */
export interface Series {
  readonly reconciles: number
  /** The distinct objects that they wrote. */
  readonly objects: number
  /** The place of the one that is drawn, from 1, if that is known. */
  readonly position: number | undefined
  /** Earlier reconciles may be missing. */
  readonly isPartial: boolean
}

const pastTense = {
  create: 'created',
  update: 'updated',
  scale: 'scaled',
  status: 'updated the status of',
  delete: 'deleted',
} as const

const nameIn = (key: string): string => key.split('/').slice(2).join('/')

export function writeText({ action, kind, name, replicas }: Omit<ObservedWrite, 'spanId' | 'client'>): string {
  return `${pastTense[action]} ${kind} ${name}${replicas ? ` from ${replicas[0]} to ${replicas[1]}` : ''}`
}

/** The writes that close the gap, as opposed to bookkeeping. Those that name `pod` come first. */
export function mainWrites({ writes }: ObservedReconcile, pod?: string): WriteGroup | undefined {
  const corrections = writes.filter(({ action }) => action !== 'status')
  return (
    corrections.find(({ objects }) => objects.some((object) => object === pod)) ??
    corrections.find(({ kind }) => kind === 'Pod') ??
    corrections.find(({ action }) => action !== 'update') ??
    corrections[0] ??
    writes[0]
  )
}

/** What a group of writes did; `short` leaves out names. */
export function actionText(group: WriteGroup, short = false): string {
  const [first] = group.objects
  if (group.count === 1 && first && !short) return writeText({ ...group, name: nameIn(first) })
  if (group.count === 1 && group.replicas) return `scaled ${group.replicas.join(' → ')}`
  return `${pastTense[group.action]} ${kindCount(group.count, group.kind)}`
}

/** The loops that its main writes woke, other than itself. */
export function wokenLoops(reconcile: ObservedReconcile, pod?: string): WokenLoop[] {
  return mainWrites(reconcile, pod)?.woke.filter(({ name }) => name !== reconcile.controller) ?? []
}

function actualText({ actual, replicaSets }: Comparison): string {
  if (!replicaSets) return `found ${countText(actual)}`
  const others = replicaSets.outdated > 0 ? ` and older ones to ${countText(replicaSets.outdated)}` : ''
  if (replicaSets.hasCurrent) return `its current ReplicaSet was set to ${countText(actual)}${others}`
  return 'had no ReplicaSet for its pod template'
}

/** The counts that it compared, unless the writes had another reason than the gap between them. */
export function decisiveCounts(
  { comparison }: ObservedReconcile,
  group: WriteGroup | undefined,
): Comparison | undefined {
  if (!comparison || !group?.reason) return comparison
  const { desired, actual, replicaSets } = comparison
  if (replicaSets)
    return replicaSets.outdated === 0 && group.kind === 'ReplicaSet' && desired !== actual ? comparison : undefined
  const closesGap = group.action === 'create' ? desired > actual : group.action === 'delete' && desired < actual
  return group.kind === 'Pod' && closesGap ? comparison : undefined
}

function findingText(reconcile: ObservedReconcile, group: WriteGroup | undefined): string {
  const { key } = reconcile
  const comparison = decisiveCounts(reconcile, group)
  if (!comparison) return group?.reason ? `found that ${group.reason}` : `checked ${key}`
  const joint = comparison.replicaSets?.hasCurrent ? ', and' : ' and'
  return `wanted ${counted(comparison.desired, comparison.unit)} for ${key}${joint} ${actualText(comparison)}`
}

/** One reconcile's count is a moment in a series of changes, so the total comes first. */
function seriesText({ key, comparison }: ObservedReconcile, group: WriteGroup, series: Series): string {
  const atLeast = series.isPartial ? 'at least ' : ''
  const total = `${pastTense[group.action]} ${atLeast}${kindCount(series.objects, group.kind)} for ${key}`
  const which = series.position === undefined ? 'one' : `number ${series.position}`
  const gap = comparison ? comparison.desired - comparison.actual : 0
  const size = `${countText(Math.abs(gap))} too ${gap > 0 ? 'few' : 'many'}`
  const finding =
    comparison && gap !== 0 ? `wanted ${counted(comparison.desired, comparison.unit)}, had ${size}, and ` : ''
  return `${total}, in ${atLeast}${series.reconciles} reconciles. In ${which}, drawn here, it ${finding}${actionText(group)}`
}

/** The rest of a sentence that starts with the controller's name. `pod` is the key of the pod that the window follows. */
export function reconcileCaption(reconcile: ObservedReconcile, series?: Series, pod?: string): string {
  const { comparison, error, isRunning } = reconcile
  const group = mainWrites(reconcile, pod)
  const correction = group?.action === 'status' ? undefined : group
  if (error) {
    const finding = findingText(reconcile, correction)
    if (correction) return `${finding}. It ${actionText(correction)}, and then failed.`
    const hasGap = comparison && comparison.desired !== comparison.actual
    return `${finding}, but ${hasGap ? 'failed to correct it' : 'the reconcile failed'}.`
  }
  const finding = findingText(reconcile, group)
  if (!group) return `${finding}. It changed nothing.`
  if (isRunning) return `${finding}. It had begun to correct that, and ${actionText(group)} first.`
  const woken = wokenLoops(reconcile, pod).map(({ name }) => name)
  const effect = woken.length > 0 ? `, which woke ${listText(woken, 2)}` : ''
  if (series && series.reconciles > 1) return `${seriesText(reconcile, group, series)}.`
  return `${finding}. It ${actionText(group)}${effect}.`
}

/** Why the key was queued, where no write is on record. */
export const otherCauseText = ({ stepped }: ObservedReconcile): string =>
  stepped ? 'Step, in the debugger' : 'No write on record: a start, a timer or a retry'

/** `wokenBy` replaces the trigger, for a held loop's step. */
export function reconcileSteps(reconcile: ObservedReconcile, pod?: string, wokenBy?: string): string[] {
  const { trigger, key, error } = reconcile
  const group = mainWrites(reconcile, pod)
  const woken = wokenLoops(reconcile, pod).map(({ name }) => name)
  const start =
    trigger && !wokenBy
      ? `${trigger.client} ${writeText(trigger)}, and the API server sent a watch event.`
      : `${wokenBy ?? otherCauseText(reconcile)}.`
  const wrote = group ? `Through the API server, it ${actionText(group)}.` : 'It had nothing to write.'
  return [
    start,
    `Only the key ${key} was queued, not what changed.`,
    `A worker took the key. It ${findingText(reconcile, group)}.`,
    error ? `It failed: ${error}` : wrote,
    woken.length > 0
      ? `That woke ${listText(woken)}, again by a watch event and not by a call.`
      : 'No other loop acted on that at once.',
  ]
}
