import type { LabFrame, WindowFrame } from '../../../preload/contract/frames.ts'
import type { BranchProgress, ExactMoment } from '../../../preload/contract/moment.ts'
import type { Pki } from '../../control-plane/apiserver/pki/pki.node.ts'
import type { DownloadRequest, DownloadResult } from '../../kernel/downloads.ts'
import type { UnknownImagePolicy } from '../../node/runtime/images/remote/lab-registries.ts'
import type { ReplayPlan, ReplayRefusal } from '../replay/recording.ts'
import type { ClusterSpec } from '../spec/spec.ts'

/** What a cluster thread is started with: its first message. */
export interface ThreadOptions {
  readonly spec: ClusterSpec
  /** Start with workloads stopped. */
  readonly safe: boolean
  readonly unknownImages: UnknownImagePolicy
  /** Runs a lesson from a folder, so it may call no webhook outside. */
  readonly untrustedLesson?: boolean
  /** Port of the API server on 127.0.0.1; 0 = any free one. */
  readonly port: number
  /** The lab's folder. */
  readonly folder: string
  /** Where the machines' disks are kept; absent: nowhere, the cluster is forgotten when it stops. */
  readonly disks?: string
  /** The host folder that is mounted at ~/workspace on the first control-plane node. */
  readonly workspace: string
  /** Where the run is recorded, and how much of it. */
  readonly recording: { readonly folder: string; readonly bytesMax?: number }
  /** Starts as a branch: by replaying another thread's run. */
  readonly branch?: { readonly plan: ReplayPlan; readonly paused: boolean }
  /** Virtual ms per wall ms; 0 = as fast as it can. */
  readonly speed: number
  /** Certificates and keys, kept with the lab so that a kubeconfig stays valid over restarts. */
  readonly pki?: Pki
  /** Wall time at which the user asked for the lab, for the start-up figure. */
  readonly launchedAt: number
}

export type DownloadReply =
  | { readonly type: 'download-prompt'; readonly id: number }
  | { readonly type: 'download-result'; readonly id: number; readonly result: DownloadResult }

export type ToThread =
  | { readonly type: 'frame'; readonly frame: WindowFrame }
  | DownloadReply
  | { readonly type: 'download-granted'; readonly origin: string }
  | { readonly type: 'stop' }

export type FromThread =
  | { readonly type: 'frame'; readonly frame: LabFrame }
  /** The API server answers on this port. */
  | {
      readonly type: 'listening'
      readonly port: number
      readonly kubeconfig: string
      readonly pki: Pki
      readonly console: { readonly url: string; readonly token: string }
    }
  /** etcd answers there, for etcdctl. */
  | {
      readonly type: 'etcd'
      readonly access: {
        readonly endpoint: string
        readonly ca: string
        readonly certificate: string
        readonly key: string
      }
    }
  /** Not ready yet; with a `cause`, it needs a repair. */
  | { readonly type: 'progress'; readonly progress: string; readonly cause?: string }
  | { readonly type: 'download'; readonly id: number; readonly request: DownloadRequest }
  | { readonly type: 'download-cancel'; readonly id: number }
  | { readonly type: 'replaying'; readonly progress: BranchProgress }
  /** The branch is live. */
  | { readonly type: 'branched'; readonly moment: ExactMoment }
  | ({ readonly type: 'branch-refused' } & ReplayRefusal)
  | { readonly type: 'heartbeat' }
  | { readonly type: 'warning'; readonly message: string }
  /** Every node is Ready. */
  | { readonly type: 'ready'; readonly startupMs: number }
  /** It cannot go on; `usage` marks what the user can mend (a port in use). */
  | { readonly type: 'failed'; readonly message: string; readonly usage: boolean }
  | { readonly type: 'stopped' }

export type { Pki } from '../../control-plane/apiserver/pki/pki.node.ts'
