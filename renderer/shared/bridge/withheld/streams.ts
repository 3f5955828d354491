import { withoutDiagnosis } from '../../../../preload/contract/hints.ts'
import type { HistoryRecord } from '../../../../preload/contract/history.ts'
import type { ArgumentOf, EventOf, StreamName, Streams } from '../../../../preload/contract/services.ts'
import type { RecordFacts, RecordKind } from '../../../../preload/contract/topics/records.ts'
import type { TopicName, Topics } from '../../../../preload/contract/topics/topics.ts'
import {
  withheldComponents,
  withheldDecision,
  withheldReport,
  withheldRequest,
  withheldSetup,
} from './control-plane.ts'
import { withheldCalls, withheldConnection, withheldHeartbeat, withheldLane, withheldLookup } from './node.ts'

const topics: { readonly [T in TopicName]?: (value: Topics[T]) => Topics[T] } = {
  decisions: (decisions) => decisions.map(withheldDecision),
  lanes: (lanes) => lanes.map(withheldLane),
  heartbeat: withheldHeartbeat,
  cri: withheldCalls,
}

const records: { readonly [K in RecordKind]?: (facts: RecordFacts[K]) => RecordFacts[K] } = {
  request: withheldRequest,
  decision: withheldDecision,
  'pod-lane': withheldLane,
  'cri-call': withheldCalls,
  connection: withheldConnection,
  lookup: withheldLookup,
}

const withheldTopic = <T extends TopicName>(topic: T, value: Topics[T]): Topics[T] => topics[topic]?.(value) ?? value

function withheldRecord<K extends RecordKind>(record: HistoryRecord<K>): HistoryRecord<K> {
  return { ...record, facts: records[record.kind]?.(record.facts) ?? record.facts }
}

type Filter<N extends StreamName> = (
  event: EventOf<Streams[N]>,
  argument: ArgumentOf<Streams[N]>,
) => EventOf<Streams[N]>

/** What is left of a stream's event while a lesson hides diagnoses. List every stream that says why something fails. */
export const withheldStreams: { readonly [N in StreamName]?: Filter<N> } = {
  'observe.topic': (snapshot, { topic }) => ({ ...snapshot, value: withheldTopic(topic as TopicName, snapshot.value) }),
  'observe.records': (list) => ({
    ...list,
    records: list.records.map(withheldRecord),
    focus: list.focus.map(withheldRecord),
  }),
  'observe.tally': (view) => ({
    ...view,
    rows: view.rows.map((row) => (row.labels['cause'] ? { ...row, labels: { ...row.labels, cause: '' } } : row)),
  }),
  'observe.work': (work) => ({ ...work, idleReason: undefined }),
  'observe.request': (request) => request && withheldRequest(request),
  'observe.components': withheldComponents,
  'observe.instance': withheldReport,
  'observe.instanceSetup': withheldSetup,
  'observe.countdowns': (countdowns) =>
    countdowns.filter(({ isDiagnosis }) => !isDiagnosis).map(({ condition: _, ...rest }) => rest),
  'observe.evidence': (evidence) => ({
    ...evidence,
    calls: [],
    mutations: [],
    closedEndpoints: [],
    refusedWrites: [],
    overwrites: [],
    // A limit of Orrery is never a lesson's answer.
    failures: evidence.failures.filter(
      ({ failure }) => 'reason' in failure && failure.reason.endsWith('not-in-catalogue'),
    ),
  }),
  'observe.calls': (calls) =>
    calls.map((call) => ({ ...call, failure: call.failure && { ...call.failure, cause: undefined, call: undefined } })),
  'hints.state': (state) => ({ ...state, recent: state.recent.flatMap((hint) => withoutDiagnosis(hint) ?? []) }),
}
