import { machineOf } from '../../../../preload/contract/process-id.ts'
import { secondsText } from '../../../../preload/contract/shutdown-text.ts'
import type { CallRecord } from '../../../../preload/contract/topics/node.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { Selection } from '../../observer/history/selection.ts'
import { observed, type Act, type Observation, type Picture } from '../acts/event.ts'
import { watchHops } from './watch-hops.ts'

type LaneRecord = StoredRecord<'pod-lane'>

/** What the kubelet began for each pod. Its writes tell how that ended. */
export function readLanes(records: readonly LaneRecord[], selection: Selection): Observation[] {
  const events = new Map<string, Observation>()
  const hopsOf = watchHops(selection, 'Pod')
  const shutdowns = new Map<string, LaneRecord>()
  const shutdownKey = (record: LaneRecord): string => `${record.key} ${factsOf(record).shutdown?.seenAt}`
  for (const record of records) if (factsOf(record).shutdown) shutdowns.set(shutdownKey(record), record)

  for (const record of records) {
    const lane = factsOf(record)
    const add = (key: string, act: Act, shown?: Partial<Picture>): void => {
      if (events.has(key)) return
      const isFromApi = !lane.static && (!lane.shutdown || lane.shutdown.cause === 'deleted')
      const picture: Picture = { component: 'kubelet', hops: isFromApi ? hopsOf(record) : [], ...shown }
      events.set(key, observed(record, { actor: 'kubelet', act, subject: lane.name, picture }))
    }
    const last = shutdowns.get(shutdownKey(record))
    const ending = last && factsOf(last)
    if (last && ending?.shutdown) {
      const { shutdown, termination } = ending
      const { cause, containers, grace } = shutdown
      if (cause === 'finished' && containers.length === 0) continue
      // A lane still shows the last container that an earlier story stopped.
      if (ending.action !== 'stop' && shutdown.seenAt < (record.command?.startedAt ?? 0)) continue
      const period = grace && containers.length > 0 ? secondsText(grace.until - grace.from) : ''
      const facts = [
        ['Grace period', period],
        ['Message', termination?.message ?? ''],
      ] as const
      // The picture shows the whole shutdown, up to its last record.
      add(shutdownKey(record), { type: 'shut down', lane: ending, shutdown }, { time: last.time, facts })
    } else if (lane.outcome === 'held') add(`${record.key} held`, { type: 'held', lane })
    else if (lane.action === 'update') add(`${record.key} ${lane.actedAt}`, { type: 'synced', lane })
    else if (lane.action === 'start' && lane.stages.some(({ name, state }) => name === 'sandbox' && state === 'active'))
      add(`${record.key} admitted`, { type: 'admitted', lane })
  }
  return [...events.values()]
}

const toldMethods = /^(PullImage|RunPodSandbox|StartContainer|Exec|UpdateContainerResources)$/

/** The kubelet's own removals only clean up. */
function isTold({ method, error, stop, client }: CallRecord): boolean {
  if (error !== undefined) return true
  if (method === 'StopContainer') return stop !== undefined
  return toldMethods.test(method) || (client !== 'kubelet' && /^(Stop|Remove)/.test(method))
}

/** The calls that the runtime served. A call that has ended is told by its end. */
export function readCalls(records: readonly StoredRecord<'cri-call'>[], selection: Selection): Observation[] {
  const hasInit = (record: StoredRecord): boolean =>
    record.kind === 'pod-lane' &&
    factsOf(record as LaneRecord).stages.some(({ name, state }) => name === 'init' && state === 'active')
  const initializing = new Set(selection.records.filter(hasInit).flatMap(({ objects }) => objects))
  const byCall = new Map<string, Observation>()
  for (const record of records) {
    const { calls, exited, pod, containers, sandbox } = factsOf(record)
    const call = calls.at(-1)
    if (!call || exited !== undefined) continue
    const { method, container, about, client, error } = call
    const key = `${record.key} ${method} ${container} ${call.time}`
    byCall.delete(key)
    if (!isTold(call)) continue
    const isRestart =
      method === 'StartContainer' && containers.some(({ name, attempt }) => name === container && attempt > 0)
    const event = observed(record, {
      actor: 'container runtime',
      act: {
        type: 'called',
        call,
        isRestart,
        isOnly: containers.length <= 1 && !initializing.has(`Pod/${pod}`),
        ip: sandbox?.hostNetwork ? undefined : sandbox?.ips[0],
      },
      subject: [pod ?? about, container].filter(Boolean).join('/'),
      picture: {
        component: 'runtime',
        hops: [{ from: `${client}@${machineOf(record.process)}`, to: record.process, kind: 'node', label: method }],
        facts: [
          ['CRI call', `${method} ${container ?? about}`],
          ['Error', error ?? ''],
        ],
      },
    })
    byCall.set(key, event)
  }
  return [...byCall.values()]
}
