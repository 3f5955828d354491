import { unmarked } from '../../../../main/text/marked-text.ts'
import type { Comparison } from '../../../../preload/contract/topics/controllers.ts'
import { mainReconcile, seriesOf, stepReconcile } from '../../../../renderer/dashboards/controllers/choose-reconcile.ts'
import {
  decisiveCounts,
  mainWrites,
  reconcileCaption,
  reconcileSteps,
} from '../../../../renderer/dashboards/controllers/reconcile-text.ts'
import { recordsOf } from '../../support/history.ts'
import type { ApiChange, Judge, Reading } from './reading.ts'

const ownerKinds = { 'deployment-controller': 'Deployment', 'replicaset-controller': 'ReplicaSet' }
/** A cache lags behind the API server by up to this much. */
const lagMs = 100

const numberOf = (word: string): number => (word === 'none' ? 0 : Number(word))

const verbs: Record<string, (change: ApiChange) => boolean> = {
  created: ({ type }) => type === 'ADDED',
  deleted: ({ type, object, previous }) =>
    type === 'DELETED' || (!!object.metadata.deletionTimestamp && !previous?.metadata.deletionTimestamp),
  scaled: ({ object, previous }) => !!previous && object.spec.replicas !== previous.spec.replicas,
  updated: ({ type }) => type === 'MODIFIED',
}

export const judge: Judge = (reading) => {
  const { lab, subject, story, step, at, changes, check, claim } = reading
  if (step && step.component !== 'controllers') return
  const { records, focus } = recordsOf(lab, 'reconcile', { subject, at, step: step?.focus, limit: 100 })
  const record = step ? stepReconcile(focus, step.focus) : mainReconcile(records, focus)
  if (!record) return
  const { facts, commandId } = record
  const pod = story.lead
  const all = commandId && recordsOf(lab, 'reconcile', { subject: { type: 'command', id: commandId }, at, limit: 100 })
  const series = all && !step ? seriesOf(record, all.records, all.total, pod) : undefined
  const caption = unmarked(reconcileCaption(facts, { series, object: pod }))
  if (step?.actor.endsWith(' controller') && step.type !== 'warning') {
    const actor = step.actor.toLowerCase().replaceAll(' ', '')
    check(caption, facts.controller.replaceAll('-', '') === actor, `the step is the ${step.actor}’s`)
  }

  const during = changes.filter(({ time }) => time >= facts.time && time <= record.time + lagMs)
  const main = mainWrites(facts, pod)
  const group = facts.error && main?.action === 'status' ? undefined : main
  const isSeries = !!group && !facts.error && !!series && series.reconciles > 1
  const isOfPods = group?.kind === 'Pod' && (group.action === 'create' || group.action === 'delete')
  const [verb = '', noun, name, from, to] =
    claim(
      caption,
      /(?:it|controller) (created|deleted|scaled|updated)(?: the status of)? (pod|[A-Z]\w+) ([\w.…-]*\w)(?: from (\d+) to (\d+))?/,
      !isSeries && group?.count === 1 && group.objects[0],
    ) ?? []
  if (name && group?.replicas) check(caption, from !== undefined, 'it should give the sizes')
  const kind = noun === 'pod' ? 'Pod' : noun
  const fullName = new RegExp(`^${name?.replace('…', '\\w+')}$`)
  const isWrite = (change: ApiChange): boolean =>
    change.kind === kind && fullName.test(change.object.metadata.name) && verbs[verb]!(change)
  const isRange = ({ previous, object }: ApiChange): boolean =>
    from === undefined || (previous?.spec.replicas === Number(from) && object.spec.replicas === Number(to))
  if (name) check(caption, during.filter(isWrite).some(isRange), 'there was no such write')

  const ownerName = facts.key.split('/')[1]
  const podsOf = (list: readonly ApiChange[], how: string): Set<string> =>
    new Set(
      list
        .filter((change) => change.kind === 'Pod' && verbs[how]!(change))
        .filter(({ object }) => object.metadata.ownerReferences?.[0]?.name === ownerName)
        .map(({ key }) => key),
    )
  const [how, count] = (!isSeries && claim(caption, /(created|deleted) (\d+) pods/, isOfPods && group.count > 1)) || []
  if (how && facts.comparison) {
    const written = podsOf(during, how)
    check(
      caption,
      mainWrites(facts, pod)!.objects.every((key) => written.has(key)),
      `it ${how} ${[...written].join()}`,
    )
    check(caption, Number(count) <= written.size, `it ${how} ${written.size}`)
  }
  const [howInAll, inAll] = (isSeries && claim(caption, /(created|deleted) (?:at least )?(\d+) pods?/, isOfPods)) || []
  if (howInAll) {
    const since = lab.cluster.observer.history.commands.get(commandId!)!.startedAt
    const later = changes.filter(({ time }) => time >= since)
    const ofAnyOwner = later.filter((change) => change.kind === 'Pod' && verbs[howInAll]!(change))
    const { size } = facts.comparison ? podsOf(later, howInAll) : new Set(ofAnyOwner.map(({ key }) => key))
    check(caption, Number(inAll) <= size, `it ${howInAll} ${size}`)
  }
  const ownerKind = ownerKinds[facts.controller]
  if (!ownerKind) return
  const owner = `${ownerKind}/${facts.key}`
  const counts = decisiveCounts(facts, group)
  const isGapTold = !isSeries && !facts.error && isOfPods
  judgeCounts(reading, caption, owner, facts.time, isGapTold ? counts : undefined)
  // Look closer tells every comparison.
  judgeCounts(reading, reconcileSteps(facts, pod)[2]!, owner, facts.time, decisiveCounts(facts, main))
  const isStepDue = isOfPods && counts
  if (step && claim(step.sentence, /wants \d+ pods? (?:and|but) has|has \d+ pods? but wants/, isStepDue))
    judgeCounts(reading, step.sentence, owner, facts.time, isStepDue ? counts : undefined)
}

/** The counts must have held at one moment that the controller's cache could have shown. */
function judgeCounts(reading: Reading, caption: string, key: string, time: number, due: Comparison | undefined): void {
  const { changes, objectAt, check, claim } = reading
  const moments = [
    time - lagMs,
    ...changes.map((change) => change.time).filter((each) => Math.abs(each - time) <= lagMs),
  ]
  const [desired] = claim(caption, /(?:want(?:ed|s)(?= \d+ (?:pod|replica))|but wants(?: only)?) (\d+|none)/, due) ?? []
  const sizes = moments.map((moment) => objectAt(key, moment)?.spec.replicas)
  if (desired) check(caption, sizes.includes(numberOf(desired)), `it wanted ${[...new Set(sizes)].join(' or ')}`)
  const ownerName = key.split('/')[2]
  const owned = [
    ...new Set(
      changes
        .filter(({ object }) => object.metadata.ownerReferences?.[0]?.name === ownerName)
        .map((change) => change.key),
    ),
  ]
  const ownedAt = (moment: number) => owned.flatMap((each) => objectAt(each, moment) ?? [])
  const activeCount =
    /(?:and found|and has|but has(?: only)?|has(?= \d+ pods? but)) (\d+|none)\b(?! [A-Z]| ready| available)/
  const [found] = claim(caption, activeCount, due && !due.replicaSets) ?? []
  const isActive = (pod) => !pod.metadata.deletionTimestamp && !['Succeeded', 'Failed'].includes(pod.status.phase)
  const activeAt = (moment: number) => ownedAt(moment).filter((each) => each.kind === 'Pod' && isActive(each))
  if (found) {
    const counts = moments.map((moment) => activeAt(moment).length)
    check(caption, counts.includes(numberOf(found)), `it had ${[...new Set(counts)].join(' or ')} pods`)
  }
  const [, ready] = /and has (\d+) ready/.exec(caption) ?? []
  if (ready) {
    const isReady = (pod) => pod.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    const counts = moments.map((moment) => activeAt(moment).filter(isReady).length)
    check(caption, counts.includes(Number(ready)), `it had ${[...new Set(counts)].join(' or ')} ready`)
  }
  const [, available] = /and has (\d+) available/.exec(caption) ?? []
  if (available) {
    const counts = moments.map((moment) =>
      ownedAt(moment).reduce((sum, { status }) => sum + (status?.availableReplicas ?? 0), 0),
    )
    check(caption, counts.includes(Number(available)), `it had ${[...new Set(counts)].join(' or ')} available`)
  }
  const [size] = claim(caption, /ReplicaSet was set to (\d+)/, due?.replicaSets?.hasCurrent) ?? []
  if (size) {
    const setSizes = moments.flatMap(ownedAt).map(({ spec }) => spec?.replicas)
    check(caption, setSizes.includes(Number(size)), 'no ReplicaSet had that size')
  }
}
