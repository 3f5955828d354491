/** Which row of a storyboard an event stands on. */
import type { BoardRow, BoardState, Texts, Tone } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { processOf } from '../../../../preload/contract/process-id.ts'
import { brief } from '../../../api/kinds/kind.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { perObject } from '../../objects/memo.ts'
import { endpointsStatus } from '../storyboard/endpoints.ts'
import { statesOf, type Change } from '../storyboard/states.ts'
import { objectText } from '../../observer/history/causes.ts'
import { isMachineRecord } from '../../observer/recording/machine-records.ts'
import { isEviction, isHelmRecord, objectOf, type StoryEvent } from '../acts/event.ts'
import { timesText, titleOf, whom } from '../acts/phrases.ts'
import { isDiagnosis, wordsOfOne } from '../acts/table.ts'
import { unmarked, type Prose } from '../../../text/marked-text.ts'

/** An API object, or a row of events: an actor's own work, or a pod's calls. */
export type Place = { readonly object: ObjectKey } | { readonly row: string; readonly labels: Texts }

/** A state that ends sooner after a decision or a warning gets no note of it. */
const noteMs = 1_000
const warningNotes = new Map(Object.entries({ Unhealthy: 'a probe fails', FailedCreate: 'new pods are refused' }))
const callTypes = new Set(['resolved', 'picked', 'arrived', 'connected', 'blocked', 'allowed', 'loaded'])

function callers(object: ObjectKey | undefined): Place {
  const client = object?.startsWith('Pod/') ? nameOfKey(object) : undefined
  const labels = [...(client ? [`Calls of ${client}`, `Calls of …${client.slice(-5)}`] : []), 'Calls']
  return { row: `calls ${client ?? ''}`, labels }
}

/** Capitalizes an actor's name, unless it is the name of a program. */
const actorLabel = (name: string): string => (name === 'etcd' || name.startsWith('kube-') ? name : capitalized(name))

export const placeOf = perObject((event: StoryEvent): Place => {
  const { act, actor, write, record } = event
  const object = objectOf(event)
  if (callTypes.has(act.type)) return callers(object)
  const isAskedAgain = record.request?.rejection?.obstacle || (act.type === 'requested' && act.isRetry)
  if (isAskedAgain && isEviction(record)) return { row: 'evictions', labels: ['Evictions'] }
  if (act.type === 'edited') return { row: 'files', labels: ['Files in the container', 'Files'] }
  if (isHelmRecord(event)) return { row: 'release', labels: ['Helm release'] }
  if (write?.kind === 'EndpointSlice' && write.owner) return { object: write.owner }
  const isElection = act.type === 'decided' && (act.decision.type === 'elected' || actor === 'etcd')
  if (object && act.type !== 'noted' && !isElection && kindOfKey(object) !== 'Lease') return { object }
  const name = act.type === 'requested' || event.record.request ? 'API server' : actor
  const isMachine = act.type === 'noted' && isMachineRecord(record)
  const label = isMachine ? `Machine ${name}` : actorLabel(name)
  const program = processOf(record.process)
  if (isMachine && act.target === 'process')
    return { row: `actor ${record.process}`, labels: [`${program} on ${name}`, program, 'Process'] }
  return { row: `actor ${name}`, labels: [label, name, 'Component'] }
})

export const keyOfPlace = (place: Place): string => ('row' in place ? place.row : place.object)

/** Words a decision by what its actor does. The title stands in where there is no room, or where causes are hidden. */
function decisionTexts(event: StoryEvent, action: Prose, withCauses: boolean): Texts {
  const words = wordsOfOne(event)
  const title = words.noun ? words.title : `decision of ${whom(event.actor)}`
  return withCauses || !isDiagnosis(event) ? [`${event.actor} ${unmarked(action)}`, title] : [title]
}

/** Words the state that an event leaves its row in. Undefined if it is only a step on the way. */
function statusOf(event: StoryEvent, withCauses: boolean): Change['status'] {
  const { act, failed, write } = event
  const tone: Tone = failed ? 'failed' : 'plain'
  switch (act.type) {
    case 'picked':
    case 'allowed':
      return undefined
    case 'requested':
      return act.isRetry ? brief('good', 'allowed') : undefined
    case 'rejected':
      return { tone, texts: [`refused (${act.code})`, 'refused'] }
    case 'noted':
      return { tone, texts: [act.state] }
    case 'decided':
      if (act.decision.type === 'elected') return { tone, texts: ['has a new leader', 'new leader'] }
      return { tone, texts: noteOf(event, withCauses) ?? decisionTexts(event, act.decision.action, withCauses) }
    case 'endpoints':
      return endpointsStatus(write!.endpoints!.ready)
    case 'rules':
      return { tone, texts: [titleOf(wordsOfOne(event)), 'new rules'] }
    case 'edited':
      return { tone, texts: [`${act.edit.verb} ${act.edit.path.slice(act.edit.path.lastIndexOf('/') + 1)}`, 'changed'] }
    case 'arrived':
    case 'connected':
      return { tone: 'good', texts: ['they get through', 'work'] }
    case 'resolved':
      return failed
        ? { tone, texts: [`cannot look up ${act.lookup.name}`, 'lookup fails'] }
        : { tone: 'good', texts: [`finds ${act.lookup.name}`, 'lookup works'] }
    case 'blocked': {
      const { obstacle } = act.connection
      const policy =
        withCauses && obstacle?.type === 'policy'
          ? [`dropped by NetworkPolicy ${obstacle.policies.join(', ')}`, 'dropped by a policy']
          : []
      return { tone, texts: [...policy, 'they fail', 'fail'] }
    }
    default: {
      const record = isHelmRecord(event) ? write?.change?.after?.metadata.labels : undefined
      if (record && record.status !== 'superseded')
        return {
          tone: record.status === 'failed' ? 'failed' : 'plain',
          texts: [`revision ${record.version} ${record.status}`, record.status ?? ''],
        }
      if (isHelmRecord(event)) return undefined
      const words = wordsOfOne(event)
      return { tone, texts: [...new Set([titleOf(words), words.title, ...(failed ? ['fails'] : [])])] }
    }
  }
}

/** The states that events give a row, for what has no versions. */
export function statesOfEvents(
  events: readonly StoryEvent[],
  times: readonly number[],
  withCauses: boolean,
): BoardRow['states'] {
  const refusals = events.filter(({ act }) => act.type === 'rejected' && act.rejection.obstacle).length
  const changes = events.flatMap((event) => {
    const isCounted = refusals > 1 && event.act.type === 'rejected'
    const status = isCounted
      ? brief('failed', `refused ${timesText(refusals)}`, 'refused')
      : statusOf(event, withCauses)
    return status ? { time: event.time, status } : []
  })
  return statesOf(
    changes.sort((a, b) => a.time - b.time),
    times,
  )
}

/** What an event says of an object whose status shows nothing of it. */
function noteOf(event: StoryEvent, withCauses: boolean): Texts | undefined {
  const { act } = event
  if (act.type === 'warning') return [warningNotes.get(act.reason) ?? act.reason]
  if (act.type === 'adopted' || act.type === 'released') return [`${act.type} by ${objectText(act.owner)}`, act.type]
  if (act.type === 'endpoints')
    return act.side === 'added' ? ['gets the Service’s traffic', 'gets traffic'] : ['gets no traffic']
  if (act.type === 'shut down' && event.failed && withCauses)
    return act.lane.action === 'kill'
      ? [`is killed for a restart (${act.shutdown.cause})`, 'is killed']
      : [`the kubelet stops it (${act.lane.termination?.reason ?? act.shutdown.cause})`, 'is stopped']
  if (act.type !== 'decided' || (isDiagnosis(event) && !withCauses)) return undefined
  const { type, label } = act.decision
  const action = unmarked(act.decision.action)
  if (label) return [label]
  return type === 'acts' || type === 'gives-up'
    ? [`${event.actor} ${action}`, action, `${event.actor} acts`]
    : undefined
}

/** Whether the event may leave a note on its object's row. */
export const isNoted = ({ act }: StoryEvent, hasNumber: boolean): boolean =>
  act.type === 'decided'
    ? act.decision.type === 'acts' || act.decision.label !== undefined || hasNumber
    : act.type !== 'endpoints' &&
      (hasNumber || act.type === 'shut down' || act.type === 'adopted' || act.type === 'released')

/** Adds those notes to a row's states, each until the next state. `path` has the events that can end a wait. */
export function withNotes(
  states: BoardRow['states'],
  events: readonly StoryEvent[],
  path: readonly StoryEvent[],
  withCauses: boolean,
): BoardRow['states'] {
  const labelled = new Set<BoardState>()
  return events.reduce((all, event) => {
    const { time, act, actor, about } = event
    const note = noteOf(event, withCauses)
    const isPassing = act.type === 'decided' || act.type === 'warning'
    const index = all.findIndex(
      ({ from = -Infinity, until = Infinity }) => from <= time && until > time + (isPassing ? noteMs : 0),
    )
    const state = all[index]
    if (!note || !state || state.texts.includes(note[0]!)) return all
    const hasLabel = act.type === 'decided' && act.decision.label !== undefined
    if (hasLabel && labelled.has(state) && time - state.from! < noteMs)
      return all.with(index, { ...state, texts: [`${state.texts[0]} and ${note[0]}`, ...state.texts, ...note] })
    const goesOn = (each: StoryEvent): boolean =>
      each.time > time && each.actor === actor && each.write?.owner === about[0]
    const end = act.type === 'decided' && act.decision.type === 'waits' ? path.find(goesOn)?.time : undefined
    const rest = end !== undefined && end < (state.until ?? Infinity) ? [{ ...state, from: end }] : []
    const noted = { ...state, from: time, until: rest[0]?.from ?? state.until, texts: note }
    if (hasLabel) labelled.add(noted)
    return all.toSpliced(index, 1, ...(state.from === time ? [] : [{ ...state, until: time }]), noted, ...rest)
  }, states)
}
