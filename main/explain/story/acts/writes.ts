/** The words for components' writes. */
import { machineOf } from '../../../../preload/contract/process-id.ts'
import { updateText } from '../../objects/change-words.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { counted } from '../../../text/number.ts'
import { isFinalized, isUsers, type ActOf, type StoryEvent } from './event.ts'
import {
  listedNames,
  messageSentence,
  named,
  objectsText,
  oneOr,
  deedOf,
  deedSentence,
  whom,
  type Group,
  type Words,
} from './phrases.ts'
import { paragraph } from '../../../text/sentences.ts'
import { sharedShortage, writeSentence } from './write-sentences.ts'

/** Says which of a step's writes a reason belongs to, where each had its own. */
function whichWrite({ events, shown, count }: Group): string {
  if (shown === events[0]) return count > 1 ? 'It does this for the first one' : 'It takes the first step'
  if (shown === events.at(-1)) return count > 1 ? 'It does this for the last one' : 'It takes the last step'
  return count > 1 ? 'It does this for one of them' : 'It takes one of these steps'
}

/** Words a step's writes with the reason that the actor gave. One reconcile's figures do not explain another's writes. */
export function writeWords(group: Group, title: string, does: (objects: Prose) => Prose): Words {
  const { events, shown, count } = group
  const { actor, saw, write } = shown
  const noun = write!.kind
  const deed = deedOf(group, noun, does)
  const { action } = deed
  const plain = deedSentence(actor, { action })
  // Two reconciles may each see one pod missing.
  const isAlike = ({ saw: own, act, record }: StoryEvent): boolean =>
    own === saw && (act.type !== 'created' || noun !== 'Pod' || record.request?.work === shown.record.request?.work)
  if (!saw || events.every(isAlike)) {
    const sentence = writeSentence(group) ?? deedSentence(actor, deed)
    return { noun, title, sentence, deed, forms: [sentence, plain] }
  }
  const cause = sharedShortage(group)
  const sentence = cause ? deedSentence(actor, { action, cause }) : prose`${plain} ${whichWrite(group)} because ${saw}.`
  const explainedMax = shown.act.type === 'scaled' ? 2 : 1
  return {
    noun,
    title,
    sentence,
    deed: { action },
    forms: !cause && count > explainedMax ? [plain] : [sentence, plain],
  }
}

export const createdWords = (group: Group): Words => ({
  ...writeWords(
    group,
    'created',
    (objects) =>
      prose`creates ${objects}${group.shown.write!.isMirror ? ', which shows the static pod in the API' : ''}`,
  ),
  ...(group.shown.write!.kind !== 'Pod' && { result: ['is created', 'are created'] }),
})

export function deletedWords(group: Group): Words {
  const { actor, write } = group.shown
  const result = ['is deleted', 'are deleted'] as const
  const isForced = write!.node && group.shown.predecessors.some(({ act }) => act.type === 'terminating')
  const removes = (objects: Prose): Prose =>
    isForced ? prose`removes ${objects} from the API, without waiting for a kubelet` : prose`deletes ${objects}`
  const releases = (objects: Prose): Prose =>
    prose`removes the last finalizer from ${objects}, which completes the deletion`
  if (actor !== 'kubelet')
    return { ...writeWords(group, 'deleted', isFinalized(group.shown) ? releases : removes), result }
  if (write!.isMirror) {
    const does = (objects: Prose): Prose => prose`removes the mirror ${objects} from the API`
    return writeWords(group, 'deleted', does)
  }
  const deed = {
    cause: 'the containers have stopped',
    action: prose`deletes ${named(group, write!.kind)} from the API`,
  }
  const sentence = deedSentence(actor, deed)
  return {
    noun: write!.kind,
    title: 'deleted',
    sentence,
    deed,
    forms: [sentence, deedSentence(actor, { action: deed.action })],
    clause: { is: ['is gone', 'are gone'], isDetail: true },
    isHeading: true,
    result: ['stops', 'stop'],
  }
}

export function updatedWords(group: Group): Words {
  const { kind, change } = group.shown.write!
  if (group.shown.record.request?.span.name.endsWith('/approval'))
    return writeWords(group, 'approved', (objects) => prose`approves ${objects}`)
  const first = group.events[0]!.write?.change?.before
  // Endpoints and rules have no names, so their differences by position mean nothing.
  const isDetailed = group.count === 1 && !/^(Endpoint|ClusterRole$)/.test(kind)
  const changed = isDetailed && first && change?.after ? updateText(first, change.after, true) : undefined
  return writeWords(group, 'updated', (objects) => changed ?? prose`updates ${objects}`)
}

export function ownerWords(group: Group<ActOf<'adopted' | 'released'>>): Words {
  const { events, shown, count } = group
  const { type } = shown.act
  const does = (objects: Prose, own: typeof events): Prose => {
    const owners = objectsText(own.map(({ act }) => act.owner))
    return type === 'adopted'
      ? prose`makes ${owners} the owner of ${objects}`
      : prose`releases ${objects} from ${owners}`
  }
  if (count === 1 || events.every(({ act }) => act.owner === shown.act.owner))
    return writeWords(group, type, (objects) => does(objects, events))
  // A list of owners beside a count of objects would read as if each owned them all.
  const { kind, object } = shown.write!
  const others = counted(count - 1, `more ${shortKind(kind)}`)
  const action = does(objectsText([object]), [shown])
  const words = writeWords(group, type, () => prose`${action}, and does the same for ${others}`)
  return { ...words, forms: [...words.forms!, deedSentence(shown.actor, { action })] }
}

export function statusWords(group: Group<ActOf<'status'>>): Words {
  const { ready, desired } = group.shown.act
  const counts = desired !== undefined && group.count === 1 ? ` to show ${ready} of ${desired} ready` : ''
  return writeWords(group, 'status updated', (objects) => prose`updates the status of ${objects}${counts}`)
}

function nodeStateText(state: string): string {
  if (state.endsWith('Pressure')) return `under ${state}`
  return state === 'Ready' ? state : 'NotReady'
}

export function nodeWords(group: Group<ActOf<'node'>>): Words {
  const { act, actor, picture } = group.shown
  const { state, message } = act
  const title = nodeStateText(state)
  if (actor !== 'kubelet') return writeWords(group, title, (objects) => prose`marks ${objects} as ${title}`)
  const kubelet = oneOr(group, prose`The kubelet on ${code(machineOf(picture.process ?? ''))}`, 'Each kubelet')
  return {
    noun: 'Node',
    title,
    sentence: prose`${kubelet} reports its node as ${title}.${state === 'NotReady' ? prose` ${messageSentence(message)}` : ''}`,
  }
}

export function taintWords(group: Group<ActOf<'tainted' | 'untainted'>>): Words {
  const { type, taint } = group.shown.act
  const words = (text: string): Words =>
    writeWords(group, type, (nodes) =>
      type === 'tainted'
        ? prose`adds the taint ${code(text)} to ${nodes}`
        : prose`removes the taint ${code(text)} from ${nodes}`,
    )
  return { ...words(taint), forms: words(taint.replace('node.kubernetes.io/', '')).forms!.slice(-1) }
}

export function reachedWords(group: Group<ActOf<'reached'>>): Words {
  const { state, message } = group.shown.act
  const namesVolume = state === 'Bound' && message && group.count === 1
  const does = (objects: Prose): Prose =>
    namesVolume ? prose`binds ${objects} to volume ${code(message)}` : prose`marks ${objects} as ${state}`
  return { ...writeWords(group, state, does), isHeading: true }
}

/** From the first value to the last, since a rollout scales in several writes. */
export function scaledWords(group: Group<ActOf<'scaled'>>): Words {
  const { events, count } = group
  const [first, last] = [events[0]!.act, events.at(-1)!.act]
  const direction = first.to > first.from ? 'up' : 'down'
  const range = `from ${first.from} to ${last.to}${events.length > 1 ? ` in ${events.length} steps` : ''}`
  return writeWords(
    group,
    `scaled ${direction}`,
    (objects) => prose`scales ${objects} ${count > 1 ? direction : range}`,
  )
}

export function boundWords(group: Group<ActOf<'bound'>>): Words {
  const { shown, events, count } = group
  const all = [...new Set(events.map(({ act }) => act.node))].sort()
  const nodes = all.length > 2 ? `${all.length} nodes` : listedNames(all)
  // The scheduler waits for the claim's volumeName, so the status Bound may come after it.
  const isAfterClaim = shown.predecessors.some((each) => !isUsers(each) && shown.act.claims.includes(each.about[0]!))
  const claims = isAfterClaim ? prose` and ${oneOr(group, 'its claim is', 'their claims are')} now bound` : ''
  const binds = prose`${named(group, 'Pod')} ${oneOr(group, 'has', 'have')} no node yet${claims}, so ${whom(shown.actor)} binds ${oneOr(group, 'it', 'them')} to ${listedNames(all)}.`
  const chosen =
    count === 1 ? 'That node was chosen' : prose`For Pod ${code(shown.subject)}, ${code(shown.act.node)} was chosen`
  const why = shown.saw && prose`${chosen} because ${shown.saw}.`
  return {
    noun: 'Pod',
    title: 'scheduled',
    sentence: paragraph(binds, why, placementText(group)),
    forms: [binds],
    clause: { does: (pods) => prose`the scheduler puts ${pods} on ${nodes}` },
  }
}

/** The rule that narrowed the scheduler's choice. One between replicas only shows once the first has a node. */
export function placementText({ events }: Pick<Group, 'events'>): Prose {
  const ruled = events.findLast(({ rules }) => rules)
  return ruled ? prose`Pod ${code(ruled.subject)} ${ruled.rules}.` : ''
}
