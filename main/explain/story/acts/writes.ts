/** The words for components' writes. */
import { machineOf } from '../../../../preload/contract/process-id.ts'
import { updateText } from '../../objects/change-words.ts'
import { isFinalized, isUsers, type ActOf, type StoryEvent } from './event.ts'
import { listed, named, objectsText, oneOr, who, withForms, type Group, type Words } from './phrases.ts'

/** For several objects, and for several writes to one. */
const places = {
  first: ['For the first', 'At first'],
  last: ['For the last', 'In the end'],
  other: ['For one', 'Once'],
}

/** With the reason that the actor gave. One reconcile's figures do not explain the writes of the others. */
export function writeWords(group: Group, title: string, does: (objects: string) => string): Words {
  const { events, shown, count } = group
  const { actor, saw, write } = shown
  const noun = write!.kind
  const action = does(named(group, noun))
  // Two reconciles may each see one pod missing.
  const isAlike = ({ saw: own, act, record }: StoryEvent): boolean =>
    own === saw && (act.type !== 'created' || noun !== 'Pod' || record.request?.work === shown.record.request?.work)
  if (!saw || events.every(isAlike)) return { noun, title, ...withForms(who(actor), saw, action) }
  const [object, time] = places[shown === events[0] ? 'first' : shown === events.at(-1) ? 'last' : 'other']
  const plain = `${who(actor)} ${action}.`
  const sentence = `${plain} ${count > 1 ? object : time}, it sees that ${saw}.`
  return { noun, title, sentence, forms: count > (shown.act.type === 'scaled' ? 2 : 1) ? [plain] : [sentence, plain] }
}

export const createdWords = (group: Group): Words => ({
  ...writeWords(
    group,
    'created',
    (objects) =>
      `creates ${objects}${group.shown.write!.isMirror ? ', which mirrors the static pod from its manifest file' : ''}`,
  ),
  ...(group.shown.write!.kind !== 'Pod' && { result: ['is created', 'are created'] }),
})

export function deletedWords(group: Group): Words {
  const { actor, write } = group.shown
  const result = ['is deleted', 'are deleted'] as const
  const isForced = write!.node && group.shown.predecessors.some(({ act }) => act.type === 'terminating')
  const removes = (objects: string): string =>
    isForced ? `removes ${objects} from the API, without waiting for a kubelet` : `deletes ${objects}`
  const releases = (objects: string): string =>
    `removes the last finalizer from ${objects}, which ${oneOr(group, 'is', 'are')} then gone`
  if (actor !== 'kubelet')
    return { ...writeWords(group, 'deleted', isFinalized(group.shown) ? releases : removes), result }
  if (write!.isMirror) {
    const does = (objects: string): string => `removes the mirror ${objects} from the API`
    return writeWords(group, 'deleted', does)
  }
  return {
    noun: write!.kind,
    title: 'deleted',
    ...withForms('The kubelet', 'the containers have stopped', `deletes ${named(group, write!.kind)} from the API`),
    clause: { is: ['is gone', 'are gone'], isDetail: true },
    isHeading: true,
    result: ['stops', 'stop'],
  }
}

export function updatedWords(group: Group): Words {
  const { kind, change } = group.shown.write!
  if (group.shown.record.request?.span.name.endsWith('/approval'))
    return writeWords(group, 'approved', (objects) => `approves ${objects}`)
  const first = group.events[0]!.write?.change?.before
  // Endpoints and rules have no names, so their differences by position mean nothing.
  const isTold = group.count === 1 && !/^(Endpoint|ClusterRole$)/.test(kind)
  const changed = isTold && first && change?.after ? updateText(first, change.after, true) : undefined
  return writeWords(group, 'updated', (objects) => changed ?? `updates ${objects}`)
}

export function ownerWords(group: Group<ActOf<'adopted' | 'released'>>): Words {
  const { type } = group.shown.act
  const owners = objectsText(group.events.map(({ act }) => act.owner))
  return writeWords(group, type, (objects) =>
    type === 'adopted' ? `makes ${owners} the owner of ${objects}` : `releases ${objects} from ${owners}`,
  )
}

export function statusWords(group: Group<ActOf<'status'>>): Words {
  const { ready, desired } = group.shown.act
  const counts = desired !== undefined && group.count === 1 ? `: ${ready} of ${desired} replicas are ready` : ''
  return writeWords(group, 'status updated', (objects) => `updates the status of ${objects}${counts}`)
}

export function nodeWords(group: Group<ActOf<'node'>>): Words {
  const { act, actor, picture } = group.shown
  const { state, message } = act
  const title = state === 'Ready' ? state : state.endsWith('Pressure') ? `under ${state}` : 'NotReady'
  if (actor !== 'kubelet') return writeWords(group, title, (objects) => `marks ${objects} as ${title}`)
  const kubelet = oneOr(group, `The kubelet on ${machineOf(picture.process ?? '')}`, 'Each kubelet')
  return {
    noun: 'Node',
    title,
    sentence: `${kubelet} reports its node as ${title}${state === 'NotReady' ? `: ${message}` : ''}.`,
  }
}

export function taintWords(group: Group<ActOf<'tainted' | 'untainted'>>): Words {
  const { type, taint } = group.shown.act
  const words = (text: string): Words =>
    writeWords(group, type, (nodes) =>
      type === 'tainted' ? `taints ${nodes} with ${text}` : `removes the taint ${text} from ${nodes}`,
    )
  return { ...words(taint), forms: words(taint.replace('node.kubernetes.io/', '')).forms!.slice(-1) }
}

export function reachedWords(group: Group<ActOf<'reached'>>): Words {
  const { state, message } = group.shown.act
  const volume = state === 'Bound' && message && group.count === 1 ? ` to volume ${message}` : ''
  return { ...writeWords(group, state, (objects) => `marks ${objects} as ${state}${volume}`), isHeading: true }
}

/** From the first value to the last, since a rollout scales in several writes. */
export function scaledWords(group: Group<ActOf<'scaled'>>): Words {
  const { events, count } = group
  const [first, last] = [events[0]!.act, events.at(-1)!.act]
  const direction = first.to > first.from ? 'up' : 'down'
  const range = `from ${first.from} to ${last.to}${events.length > 1 ? ` in ${events.length} steps` : ''}`
  return writeWords(group, `scaled ${direction}`, (objects) => `scales ${objects} ${count > 1 ? direction : range}`)
}

export function boundWords(group: Group<ActOf<'bound'>>): Words {
  const { shown, events, count } = group
  const all = [...new Set(events.map(({ act }) => act.node))].sort()
  const nodes = all.length > 2 ? `${all.length} nodes` : listed(all)
  // The scheduler waits for the claim's volumeName, so the status Bound may come after it.
  const isAfterClaim = shown.predecessors.some((each) => !isUsers(each) && shown.act.claims.includes(each.about[0]!))
  const claims = isAfterClaim ? `, and that ${oneOr(group, 'its claim is', 'their claims are')} now bound` : ''
  const binds = `${who(shown.actor)} sees that ${named(group, 'Pod')} ${oneOr(group, 'has', 'have')} no node${claims}, so it binds ${oneOr(group, 'it', 'them')} to ${listed(all)}`
  const why = !shown.saw
    ? ''
    : count === 1
      ? `: ${shown.saw}`
      : `. For ${shown.subject} it chooses ${shown.act.node}: ${shown.saw}`
  return {
    noun: 'Pod',
    title: 'scheduled',
    sentence: `${binds}${why}. ${placementText(group)}`.trim(),
    forms: [`${binds}.`],
    clause: { does: (pods) => `the scheduler puts ${pods} on ${nodes}` },
  }
}

/** The rule that narrowed the scheduler's choice. One between replicas only shows once the first has a node. */
export function placementText({ events }: Pick<Group, 'events'>): string {
  const ruled = events.findLast(({ rules }) => rules)
  return ruled ? `Pod ${ruled.subject} ${ruled.rules}.` : ''
}
