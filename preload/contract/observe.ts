/**
 * Read-only observation of the cluster. All times are virtual ms since the epoch. All results are bounded, and the lab
 * may drop items under load. Nothing here changes the run.
 */

import type { JournalLine } from './journal-line.ts'
import type { NoteEntry, NoteList } from '../../main/kernel/not-simulated.ts'
import type { TrafficKind } from '../../main/kernel/traffic-kind.ts'
import type { AnatomyCalls, AnatomyStreams } from './anatomy.ts'
import type { ComponentHealthStreams } from './component-health.ts'
import type { CountdownStreams } from './topics/countdown.ts'
import type { EvidenceStreams } from './evidence.ts'
import type { DashboardStreams } from './dashboards.ts'
import type { HistoryStreams } from './history.ts'
import type { TallyStreams } from './tally.ts'
import type { NodeWorkStreams } from './topics/node-work.ts'
import type { SettingWarning } from './setting-warning.ts'
import type { NodeStreams } from './topics/node-network.ts'
import type { ContainerFileStreams } from './topics/container-files.ts'
import type { PodInteriorStreams } from './topics/pod-interior.ts'
import type { TopicName, TopicSnapshot } from './topics/topics.ts'

export type { NoteEntry, NoteList, TrafficKind }

/** Where a message starts or ends. */
export interface PathEnd {
  /** Machine name; '' is outside the cluster (a kubectl, a browser, this window). */
  readonly machine: string
  /**
   * Process name on that machine (`kube-apiserver`, `kubelet`); '' when only the machine or pod is known. For an
   * external client, the name from its User-Agent (`kubectl`, `window`).
   */
  readonly process: string
  /** `namespace/name`, if the endpoint is in a pod's network namespace. */
  readonly pod?: string
}

/** One message, or `count` messages of one batch with the same endpoints, kind and label. */
export interface MessageFlow {
  readonly from: PathEnd
  readonly to: PathEnd
  readonly kind: TrafficKind
  /**
   * A short description, such as `POST /api/v1/namespaces/default/pods`. An aggregate has its first message's label.
   */
  readonly label: string
  /** It belongs to a TLS handshake. */
  readonly isHandshake?: true | undefined
  readonly count: number
  readonly bytes: number
  /** When the first message was sent. */
  readonly sentAt: number
  /** Transit time in virtual ms; -1 if a partition blocks the message. */
  readonly transitMs: number
  /** The span that sent it; 0 for none. */
  readonly spanId: number
  /** True if the root of its trace is an external request, such as a user's command. An application's own calls are not. */
  readonly user: boolean
}

/**
 * The messages since the last batch. At most 10 batches a second of wall time, with at most 400 flows each: the lab
 * first merges identical flows, then those with the same endpoints and kind, and counts the rest in `dropped`. Empty
 * batches are not sent.
 */
export interface MessageBatch {
  readonly time: number
  readonly flows: readonly MessageFlow[]
  readonly dropped: number
}

export interface ProcessView {
  /** `process@machine`, such as `kube-scheduler@controlplane`. */
  readonly id: string
  readonly name: string
  readonly startedAt: number
  /** The topics that the process exposes to `observe.topic`, such as `queues` and `decisions`. */
  readonly topics: readonly TopicName[]
  /** By SIGSTOP. */
  readonly frozen?: true
  /** An API server's health checks that failed at the last probe. */
  readonly failingChecks?: readonly string[]
}

export interface MachineView {
  readonly name: string
  readonly address: string
  readonly poweredOn: boolean
  readonly processes: readonly ProcessView[]
  readonly settingWarnings?: readonly SettingWarning[]
}

/** All machines, processes and partitions. Sent again on changes, at most 5 times a second. */
export interface MachineryView {
  readonly machines: readonly MachineView[]
  /** Pairs of machines that are partitioned from each other. */
  readonly partitions: readonly (readonly [string, string])[]
}

export interface SpanView {
  readonly id: number
  /** 0 for a root span. May refer to a span that has expired. */
  readonly parent: number
  readonly name: string
  /** `process@machine`. */
  readonly where: string
  readonly start: number
  /** Absent while the span is open. */
  readonly end?: number
  readonly attributes: Readonly<Record<string, string | number | boolean>>
}

/** A root span with totals over its trace. */
export interface TraceSummary {
  readonly root: SpanView
  readonly spanCount: number
  /** The latest start or end of a span in the trace. */
  readonly lastAt: number
  readonly user: boolean
}

export interface ObserveCalls extends AnatomyCalls {
  /** The limits of the simulation that the lab has met. Empty during an exam. */
  'observe.noteList': { readonly argument: null; readonly result: NoteList }
  /** The root span id of a span's trace. Fails with `not-found` if the span has expired. */
  'observe.rootOf': { readonly argument: { readonly spanId: number }; readonly result: { readonly rootId: number } }
  /** The ID of the story of a kept call, or null if the lab has none under that key. */
  'observe.callStory': { readonly argument: { readonly key: string }; readonly result: string | null }
}

export interface MessageQuery {
  /** Leaves out the cluster's own messages. */
  readonly userOnly?: boolean
  /** Heartbeats and probes are needed only for a few seconds after another message. */
  readonly skipsRoutine?: boolean
}

export interface ObserveStreams
  extends
    AnatomyStreams,
    ComponentHealthStreams,
    ContainerFileStreams,
    CountdownStreams,
    EvidenceStreams,
    DashboardStreams,
    HistoryStreams,
    NodeStreams,
    PodInteriorStreams,
    NodeWorkStreams,
    TallyStreams {
  'observe.machinery': { readonly argument: null; readonly event: MachineryView }
  /** `observe.noteList`, sent again on changes, at most 4 times a second. */
  'observe.notes': { readonly argument: null; readonly event: NoteList }
  'observe.messages': { readonly argument: MessageQuery | null; readonly event: MessageBatch }
  /** What a control-plane process is doing, in a few words; sent again on changes. */
  'observe.summary': { readonly argument: { readonly processId: string }; readonly event: string }
  /**
   * Emits immediately, then on changes, at most 4 times a second. Ends with `not-found` if there is no such process or
   * topic, and without an error when the process exits. A restarted process may have the same id: subscribe again when
   * `observe.machinery` lists it. Until it has started work, the stream gives its predecessor's last snapshot.
   */
  'observe.topic': {
    readonly argument: { readonly processId: string; readonly topic: TopicName }
    readonly event: TopicSnapshot
  }
  /** The last `tail` lines, then new lines in batches. */
  'observe.journal': {
    readonly argument: { readonly processId: string; readonly tail: number }
    readonly event: readonly JournalLine[]
  }
  /**
   * At most `limit` root spans, newest first; sent again on changes, at most twice a second. `userOnly` keeps only
   * traces that a user started. Heartbeats (lease renewals, node status) are never listed.
   */
  'observe.traces': {
    readonly argument: { readonly limit: number; readonly userOnly: boolean }
    readonly event: readonly TraceSummary[]
  }
  /**
   * All retained spans of a trace, at most 2,000: the root, then by start and id. Sent again while the trace grows, at
   * most 4 times a second.
   */
  'observe.trace': { readonly argument: { readonly rootId: number }; readonly event: readonly SpanView[] }
}
