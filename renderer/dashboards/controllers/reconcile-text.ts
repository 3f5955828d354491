import type { ObservedReconcile, ObservedWrite, WokenLoop } from '../../../preload/contract/dashboards.ts'
import { counted } from '../../shared/format/number.ts'
import { listText } from '../picture/words.ts'

const pastTense = {
  create: 'created',
  update: 'updated',
  scale: 'scaled',
  status: 'updated the status of',
  delete: 'deleted',
} as const

export function writeText({ action, object, replicas }: ObservedWrite): string {
  return `${pastTense[action]} ${object.kind} ${object.name}${replicas ? ` from ${replicas[0]} to ${replicas[1]}` : ''}`
}

/** The writes that close the gap: those like the first that is more than bookkeeping. */
export function mainWrites({ writes }: ObservedReconcile): readonly ObservedWrite[] {
  const main =
    writes.find(({ object }) => object.kind === 'Pod') ??
    writes.find(({ action }) => action !== 'status' && action !== 'update') ??
    writes.find(({ action }) => action !== 'status') ??
    writes[0]
  return writes.filter(({ action, object }) => action === main!.action && object.kind === main!.object.kind)
}

/** What it did; `short` leaves out names. */
export function actionText(reconcile: ObservedReconcile, short = false): string {
  const writes = mainWrites(reconcile)
  const [first] = writes
  if (!first) return reconcile.error ? 'failed' : 'changed nothing'
  if (writes.length === 1 && !short) return writeText(first)
  if (writes.length === 1 && first.replicas) return `scaled ${first.replicas.join(' → ')}`
  const atLeast = reconcile.writeCount > reconcile.writes.length ? 'at least ' : ''
  return `${pastTense[first.action]} ${atLeast}${counted(writes.length, first.object.kind, first.object.kind.replace(/s?$/, 's'))}`
}

/** The loops that its main writes woke, other than itself. */
export function wokenLoops(reconcile: ObservedReconcile): WokenLoop[] {
  const all = mainWrites(reconcile).flatMap(({ woke }) => woke)
  return all.filter((loop) => loop.name !== reconcile.controller && all.find(({ name }) => name === loop.name) === loop)
}

const differences = {
  create: 'missing',
  update: 'out of date',
  scale: 'at the wrong size',
  status: 'with an old status',
  delete: 'no longer wanted',
} as const

/** What its writes corrected, for a controller that compares no counts. */
export function differenceText(reconcile: ObservedReconcile): string {
  const [write] = mainWrites(reconcile)
  return write ? `${write.object.kind} ${differences[write.action]}` : 'Nothing to correct'
}

function findingText(reconcile: ObservedReconcile): string {
  const { comparison, key, writes } = reconcile
  return comparison
    ? `wanted ${counted(comparison.desired, comparison.unit)} for ${key} and found ${comparison.actual}`
    : `checked ${key}${writes.length > 0 ? ` and found the ${differenceText(reconcile)}` : ''}`
}

/** The rest of a sentence that starts with the controller's name. */
export function reconcileCaption(reconcile: ObservedReconcile): string {
  const woken = wokenLoops(reconcile).map(({ name }) => name)
  if (reconcile.error) return `${findingText(reconcile)}, but failed to correct it.`
  return `${findingText(reconcile)}. It ${actionText(reconcile)}${woken.length > 0 ? `, which woke ${listText(woken, 1)}` : ''}.`
}

export function reconcileSteps(reconcile: ObservedReconcile): string[] {
  const { trigger, key, error } = reconcile
  const woken = wokenLoops(reconcile).map(({ name }) => name)
  return [
    trigger
      ? `${trigger.client} ${writeText(trigger)}, and the API server sent a watch event.`
      : 'The controller’s start, a timer or a retry asked for this reconcile.',
    `Only the key ${key} was queued, not what changed.`,
    `A worker took the key, ${findingText(reconcile)}.`,
    error ? `It failed: ${error}` : `Through the API server, it ${actionText(reconcile)}.`,
    woken.length > 0
      ? `That woke ${listText(woken)}, again by a watch event and not by a call.`
      : 'No other loop had to act on that.',
  ]
}
