import type { ObservedReconcile, ObservedWrite, WokenLoop, WriteGroup } from '../../../preload/contract/dashboards.ts'
import type { Comparison } from '../../../preload/contract/topics/controllers.ts'
import { code, prose, unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { counted, countText, kindCount } from '../../../main/text/number.ts'
import { markedName } from '../picture/marked-name.ts'
import { keyText } from './queue-key.ts'
import { listText } from '../picture/words.ts'

/** The reconciles of one subject that made the same correction. */
export interface Series {
  readonly reconciles: number
  /** Their writes, as one group. */
  readonly writes: WriteGroup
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

const objectsText = (count: number, kind: string): string =>
  kind === 'Pod' ? counted(count, 'pod') : kindCount(count, kind)

/** Says what a group of writes did, without names. */
export function actionText({ action, kind, count, replicas }: WriteGroup): string {
  return count === 1 && replicas ? `scaled ${replicas.join(' → ')}` : `${pastTense[action]} ${objectsText(count, kind)}`
}

/** Says what a group of writes did. It names an only object, or the one that the user chose. */
function namedActionText(group: WriteGroup, chosen?: string): Prose {
  const { action, kind, count, replicas, objects } = group
  const object = count === 1 ? objects[0] : objects.find((each) => each === chosen)
  if (!object) return actionText(group)
  const named = prose`${pastTense[action]} ${kind === 'Pod' ? 'pod' : kind} ${markedName(nameIn(object))}`
  if (count > 1) return prose`${named} and ${countText(count - 1)} more`
  return replicas ? prose`${named} from ${replicas[0]} to ${replicas[1]}` : named
}

/** A command stands in the sentence's lead already. */
export const clientText = ({ client, isUsers }: ObservedWrite): string => (isUsers ? 'You' : client)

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

function findingText(reconcile: ObservedReconcile, group: WriteGroup | undefined): Prose {
  const key = markedName(keyText(reconcile.key))
  const comparison = decisiveCounts(reconcile, group)
  if (!comparison) return group?.reason ? prose`found that ${group.reason}` : prose`checked ${key}`
  const joint = comparison.replicaSets?.hasCurrent ? ', and' : ' and'
  return prose`wanted ${counted(comparison.desired, comparison.unit)} for ${key}${joint} ${actualText(comparison)}`
}

/** What the sentence is about, besides the reconcile. */
export interface CaptionScope {
  readonly series?: Series | undefined
  /** The object whose writes it tells. */
  readonly object?: string | undefined
  /** The user chose that object, so it is named. */
  readonly isPicked?: boolean
}

/** Words a reconcile as the dashboard's sentence. The picture has its reason, its error and the loops that it woke. */
export function reconcileCaption(reconcile: ObservedReconcile, { series, object, isPicked }: CaptionScope = {}): Prose {
  const [actor, key] = [prose`The ${code(reconcile.controller)}`, markedName(keyText(reconcile.key))]
  const group = mainWrites(reconcile, object)
  const counts = decisiveCounts(reconcile, group)
  const isCorrection = group !== undefined && group.action !== 'status'
  const wanted = counts && `wanted ${counted(counts.desired, counts.unit)}`
  if (reconcile.error) {
    if (isCorrection) return prose`${actor} ${namedActionText(group)}, and then failed.`
    const hasGap = counts && !counts.replicaSets && counts.desired !== counts.actual
    if (!hasGap) return prose`${actor} failed to reconcile ${key}.`
    return prose`${actor} ${wanted} for ${key} and found ${countText(counts.actual)}, but failed to correct that.`
  }
  if (!group) return prose`${actor} ${findingText(reconcile, group)}. It changed nothing.`
  if (series && series.reconciles > 1) {
    const total = `${series.isPartial ? 'at least ' : ''}${objectsText(series.writes.count, group.kind)}`
    return prose`${actor} ${pastTense[group.action]} ${total}${reconcile.comparison ? prose` for ${key}` : ''}.`
  }
  const action = namedActionText(group, isPicked ? object : undefined)
  const end = reconcile.isRunning ? ', and had more to do.' : '.'
  // A written object's name begins with its owner's.
  const owner = action === actionText(group) ? prose` for ${key}` : ''
  if (!isCorrection || !counts || counts.replicaSets)
    return prose`${actor} ${action}${reconcile.comparison ? owner : ''}${end}`
  return prose`${actor} ${wanted}${owner} and found ${countText(counts.actual)}, so it ${action}${end}`
}

/** Why the key was queued, where no write is on record. */
export const otherCauseText = ({ stepped }: ObservedReconcile): string =>
  stepped ? 'Step, in the debugger' : 'No write on record: a start, a timer or a retry'

/** `wokenBy` replaces the trigger, for a held loop's step. */
export function reconcileSteps(reconcile: ObservedReconcile, pod?: string, wokenBy?: string): Prose[] {
  const { trigger, key, error } = reconcile
  const group = mainWrites(reconcile, pod)
  const woken = wokenLoops(reconcile, pod).map(({ name }) => name)
  const start =
    trigger && !wokenBy
      ? `${clientText(trigger)} ${writeText(trigger)}, and the API server sent a watch event.`
      : `${wokenBy ?? otherCauseText(reconcile)}.`
  const wrote = group ? prose`Through the API server, it ${namedActionText(group)}.` : 'It had nothing to write.'
  return [
    start,
    `Only the key ${key} was queued, not what changed.`,
    prose`A worker took the key. It ${findingText(reconcile, group)}.`,
    error ? `It failed: ${error}` : wrote,
    woken.length > 0
      ? prose`That woke ${listText(woken)}, again by a watch event and not by a call.`
      : 'No other loop acted on that at once.',
  ].map(unmarked)
}
