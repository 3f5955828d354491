import type { LabFrame, WindowFrame } from '../../preload/contract/frames.ts'
import type { BranchProgress, ExactMoment } from '../../preload/contract/moment.ts'
import type { RehearsalRun } from '../../preload/contract/rehearsal.ts'
import type { Pki } from '../control-plane/apiserver/pki/pki.node.ts'
import type { CallPermit } from '../kernel/call-permit.ts'
import type { DownloadRequest, DownloadResult } from '../kernel/downloads.ts'
import type { SlotAccess } from '../kernel/memory-slots.node.ts'
import type { UnknownImagePolicy } from '../node/runtime/images/remote/lab-registries.ts'
import type { ReplayPlan, ReplayRefusal } from '../experiments/replay/recording.ts'
import type { ClusterSpec } from '../cluster/spec/spec.ts'
import type { HostAccess } from './host-sockets.node.ts'

export interface RehearsalStart {
  readonly run: RehearsalRun
  /** Virtual ms after the run's start time. */
  readonly pauseAtMs: number
}

/** How a branch runs once its replay has ended. */
export interface LiveStart extends Pick<ThreadOptions, 'speed' | 'launchedAt'> {
  readonly paused: boolean
  /** For an assistant's trial: it makes no download, calls no real server and opens no port. */
  readonly isSealed?: boolean | undefined
}

export interface ReplayTarget {
  readonly plan: ReplayPlan
  /** Without it, the replay trails: it waits at the plan's moment for a later target. */
  readonly live?: LiveStart
}

/** A cluster thread's options, sent as its first message. */
export interface ThreadOptions {
  readonly spec: ClusterSpec
  /** Start with workloads stopped. */
  readonly safe: boolean
  readonly unknownImages: UnknownImagePolicy
  /** The lab runs a lesson from a folder. */
  readonly untrustedLesson?: boolean
  /** The API server calls servers on this computer without consent. */
  readonly isLoopbackOpen?: boolean
  /** The lab is a rehearsal's replay or a branch of one: it is untrusted too, and its cluster's keys are not secret. */
  readonly isReplay?: boolean
  /** The lab holds a lesson or an exam task, and so cannot be trusted. */
  readonly isLesson?: boolean
  /** The folder of all labs, which lists the keys that have left them. */
  readonly home: string
  /** The API server's port on 127.0.0.1. 0 means any free port. */
  readonly port: number
  /** The lab's folder. */
  readonly folder: string
  /** The folder of the machines' disks. If absent, the lab is ephemeral. */
  readonly disks?: string
  /** Lab time goes on from where it stopped, so that nothing expires while a lesson is left. */
  readonly continuesTime?: boolean
  readonly exam?: boolean
  /** No window will show the lab. */
  readonly headless?: boolean
  /** The host folder that is mounted at ~/workspace on the first control-plane node. */
  readonly workspace: string
  /** The recording's folder and size limit. */
  readonly recording: { readonly folder: string; readonly bytesMax?: number }
  /** Starts as a branch, by replaying another thread's run. */
  readonly branch?: ReplayTarget
  /** Starts as a replay, by performing a rehearsal's run up to its pause. */
  readonly rehearsal?: RehearsalStart
  /** Absent if the process does not limit WebAssembly memories. */
  readonly memories?: SlotAccess | undefined
  /** Virtual ms per wall ms. 0 means unlimited. */
  readonly speed: number
  /** The cluster's certificates and keys. Absent at its first start. */
  readonly pki?: Pki
  /** Set to 1 once the thread has stopped, for a host that cannot wait for a message. */
  readonly stoppedFlag: Int32Array
  /** The wall time at which the user started the lab, to measure start-up time. */
  readonly launchedAt: number
}

export type DownloadReply =
  | { readonly type: 'download-prompt'; readonly id: number }
  | { readonly type: 'download-result'; readonly id: number; readonly result: DownloadResult }

export interface CallReply {
  readonly type: 'call-permit'
  readonly id: number
  readonly permit: CallPermit
}

export type ToThread =
  | { readonly type: 'frame'; readonly frame: WindowFrame }
  | DownloadReply
  | CallReply
  | { readonly type: 'download-granted'; readonly origin: string }
  /** `containersLimitMs` is the real time that a stored lab's containers get. */
  | { readonly type: 'stop'; readonly containersLimitMs: number }

/** Only a trailing replay gets this. */
export type ToReplay = { readonly type: 'replay-to' } & ReplayTarget

export type FromThread =
  | { readonly type: 'frame'; readonly frame: LabFrame }
  /** The cluster takes requests. */
  | {
      readonly type: 'listening'
      /** Undefined in a host without sockets. */
      readonly access: HostAccess | undefined
      readonly pki: Pki
      /** The lab has run before. */
      readonly isRestart: boolean
    }
  /** etcd's endpoint for etcdctl is open. */
  | {
      readonly type: 'etcd'
      readonly access: {
        readonly endpoint: string
        readonly ca: string
        readonly certificate: string
        readonly key: string
      }
    }
  /** The cluster is not ready yet. If `cause` is set, it needs a repair. */
  | { readonly type: 'progress'; readonly progress: string; readonly cause?: string; readonly causeProcessId?: string }
  | { readonly type: 'download'; readonly id: number; readonly request: DownloadRequest }
  | { readonly type: 'download-cancel'; readonly id: number }
  /** The API server wants to call a real server. */
  | { readonly type: 'call'; readonly id: number; readonly url: string }
  | { readonly type: 'replaying'; readonly progress: BranchProgress }
  /** The branch or replay is live. */
  | { readonly type: 'branched'; readonly moment: ExactMoment }
  | ({ readonly type: 'branch-refused' } & ReplayRefusal)
  | { readonly type: 'heartbeat'; readonly heapMiB: number }
  | { readonly type: 'warning'; readonly message: string }
  /** Output waits for the host's disk, or no longer does. */
  | { readonly type: 'blocked'; readonly message: string | undefined; readonly output: 'all' | 'commands' }
  /** Every node is Ready. */
  | { readonly type: 'ready'; readonly startupMs: number }
  /** A fatal error. `usage` marks one that the user can fix, such as a port in use. */
  | { readonly type: 'failed'; readonly message: string; readonly usage: boolean }
  | { readonly type: 'stopped' }

export type { Pki } from '../control-plane/apiserver/pki/pki.node.ts'
