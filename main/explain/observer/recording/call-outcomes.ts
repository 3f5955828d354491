import { decisiveAttempt, lookupOutcome } from '../../../../preload/contract/network-wording.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { trafficClientName } from '../../../../preload/contract/traffic.ts'
import { nameOfKey, namespaceOfKey, objectKey } from '../../../api/machinery/component-record.ts'
import { nodeKey } from '../history/causes.ts'
import type { Command } from '../history/command.ts'
import type { History } from '../history/history.ts'
import { factsOf, type RecordStore, type StoredRecord } from '../history/record-store.ts'

/** A client meets a change within this time, or the story does not tell of it. DNS caches an answer for half of it. */
const noticedMs = 60_000
const callsMax = 2_000

interface Call {
  /** The same for each attempt. */
  readonly id: string
  readonly failed: boolean
  /** A partition stopped it. */
  readonly isCut: boolean
  /** The Services and policies that decided its outcome, the nearest first. */
  readonly gates: readonly ObjectKey[]
  /** If a policy dropped it: the pods and namespaces whose labels the policy reads. */
  readonly parties: readonly ObjectKey[]
}

/** A story counts live traffic's requests, and does not tell them one by one. */
export const isTrafficClient = (pod: ObjectKey): boolean => nameOfKey(pod) === trafficClientName

function callOf(record: StoredRecord): Call {
  const { kind, objects } = record
  const gates = objects.filter((key) => /^(NetworkPolicy|Service)\//.test(key))
  const pods = objects.filter((key) => key.startsWith('Pod/'))
  const partiesIf = (isDropped: boolean): ObjectKey[] =>
    isDropped ? pods.flatMap((pod) => [pod, objectKey('Namespace', namespaceOfKey(pod))]) : []
  if (kind === 'connection') {
    const { obstacle, dialed } = factsOf(record as StoredRecord<'connection'>)
    const isDecisive = (key: ObjectKey): boolean =>
      !obstacle || key.startsWith('NetworkPolicy/') === (obstacle.type === 'policy')
    return {
      id: `${objects[0]} ${dialed}`,
      failed: obstacle !== undefined,
      isCut: obstacle?.type === 'partition',
      gates: gates.filter(isDecisive),
      parties: partiesIf(obstacle?.type === 'policy'),
    }
  }
  const lookup = factsOf(record as StoredRecord<'lookup'>)
  const { via, obstacle } = decisiveAttempt(lookup) ?? {}
  const [name, namespace = namespaceOfKey(objects[0]!)] = lookup.name.split('.')
  const policies =
    obstacle?.type === 'policy'
      ? obstacle.policies.map((policy) => objectKey('NetworkPolicy', obstacle.pod.replace(/\/.*/, `/${policy}`)))
      : []
  const own = obstacle ? (via ? [objectKey('Service', via)] : []) : [objectKey('Service', `${namespace}/${name}`)]
  return {
    id: `${objects[0]} ${lookup.name}`,
    failed: lookupOutcome(lookup).result === 'failed',
    isCut: obstacle?.type === 'partition',
    gates: policies.length > 0 ? policies : own,
    parties: partiesIf(obstacle?.type === 'policy'),
  }
}

const isRelabelling = ({ request }: StoredRecord): boolean =>
  request?.userRoot !== undefined &&
  request.writes.some(({ effect, isContent }) => effect.type === 'updated' && isContent)

/** The story that has just written one of the `gates`, what they own or their rules, or has relabelled one of the `parties`. */
export function lastWriter(
  store: RecordStore,
  now: number,
  gates: readonly ObjectKey[],
  parties: readonly ObjectKey[] = [],
): Command | undefined {
  const writes = [
    ...gates.flatMap((gate) => [...store.ofObject(gate)]),
    ...parties.flatMap((party) => [...store.naming(party)].filter(isRelabelling)),
  ].filter(
    ({ kind, command, request, time }) =>
      (request?.writes.length || (kind === 'rule-change' && command)) && now - time < noticedMs,
  )
  return writes.sort((a, b) => a.order - b.order).at(-1)?.command
}

/**
 * An application's call that begins or ceases to fail joins the story that has just changed the Service or the policy
 * that decides it, or has cut or restored its network. Returns the function that stops it.
 */
export function followCalls(history: History): () => void {
  const { causes, store } = history
  const last = new Map<string, Call>()

  const listener = (record: StoredRecord): void => {
    const {
      kind,
      objects: [pod],
      command,
      time,
      order,
    } = record
    if ((kind !== 'lookup' && kind !== 'connection') || command || !pod?.startsWith('Pod/')) return
    const call = callOf(record)
    const before = last.get(call.id)
    last.delete(call.id)
    last.set(call.id, call)
    if (last.size > callsMax) last.delete(last.keys().next().value!)
    // Only a call can show what a policy does.
    const isTold = !isTrafficClient(pod) || call.parties.length > 0 || !!before?.parties.length
    const story =
      isTold && before && before.failed !== call.failed
        ? call.isCut || before.isCut
          ? causes.ofMachine(nodeKey(factsOf(record as StoredRecord<'lookup' | 'connection'>).client.machine))
          : lastWriter(store, time, [...call.gates, ...before.gates], [...call.parties, ...before.parties])
        : undefined
    const unsettled = causes.unsettledIn(pod)
    if (story) {
      history.add(record, 0, { command: story, order })
      if (!unsettled) causes.expect(pod, story, { isSettled: true })
    }
    // A pod that is not Ready may be waiting for what it cannot reach.
    const [target] = call.gates
    if (!call.failed || !target || !unsettled) return
    const connection = kind === 'connection' ? factsOf(record as StoredRecord<'connection'>) : undefined
    causes.waits.begin({
      object: pod,
      wait: { type: 'call', target, connection },
      awaits: call.gates,
      story: unsettled,
    })
  }
  history.listeners.add(listener)
  return () => void history.listeners.delete(listener)
}
