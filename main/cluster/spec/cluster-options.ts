import type { PortPolicy } from '../../control-plane/apiserver/authn/host-access.ts'
import type { OutboundTransport } from '../../control-plane/apiserver/outbound/egress.ts'
import type { RequestVerifier } from '../../control-plane/apiserver/registry/signing-request-hooks.ts'
import type { Tokens } from '../../control-plane/apiserver/pki/tokens.ts'
import type { DiskBacking } from '../../kernel/disk.ts'
import type { Downloader } from '../../kernel/downloads.ts'
import type { Host } from '../../kernel/host.ts'
import type { OutputGate } from '../../kernel/output-gate.ts'
import type { StartRandomness } from '../../kernel/random.ts'
import type { CatalogueData } from '../../node/runtime/images/catalogue.ts'
import type { UnknownImagePolicy } from '../../node/runtime/images/remote/lab-registries.ts'
import type { SharedFolder } from '../../node/runtime/files/shared-folder.ts'
import type { FindNodePort, PublishPort } from '../../node-commands/clients/listening.ts'
import type { ClusterSpec } from './spec.ts'

export interface ClusterOptions {
  readonly spec: ClusterSpec
  readonly host: Host
  /** The start time of the run, in virtual ms since the Unix epoch. */
  readonly epoch: number
  /** If absent, every random value follows from the seed. Disks that have run before need it, or UIDs repeat. */
  readonly randomness?: StartRandomness
  readonly tokens: Tokens
  /** Verifies the signatures of certificate signing requests. If absent, they are not verified. */
  readonly verifyRequest?: RequestVerifier
  /** Calls webhooks outside the simulation. If absent, no request leaves it. */
  readonly performOutbound?: OutboundTransport
  /** The lab's download gate. If absent, every download is refused. */
  readonly download?: Downloader
  /** The certificate (PEM) of the lab's CA, which is also the cluster CA of a ready-made lab. */
  readonly caCertificate: string
  /**
   * The lab's own keys and certificates (PEM). A ready-made lab writes them on its control-plane nodes. Components read
   * only those files.
   */
  readonly keyPairs: Readonly<
    Record<'ca' | 'server' | 'admin', { readonly certificate: string; readonly key: string }>
  > & { /** The key (PEM) that signs service account tokens. */ readonly tokenKey?: string }
  /** If absent, the lab's port admits only its kubeconfig and the tokens that `tokens` signed. */
  readonly portPolicy?: PortPolicy
  readonly images: CatalogueData
  /** Default `fail`. */
  readonly unknownImages?: UnknownImagePolicy
  /** A machine's durable storage. If absent, disks are in memory only. */
  readonly backingOf?: (machine: string) => DiskBacking
  /** Delays output to real sockets until disk writes are durable. If absent, output is sent at once. */
  readonly outputGate?: OutputGate
  /** The same for a command's output, which also waits until every changed file is saved. */
  readonly commandGate?: OutputGate
  /** etcd skips ahead to this revision and compacts, so that clients from before a restore relist. */
  readonly revisionFloor?: number
  /** Mounted at ~/workspace on the first control-plane node. */
  readonly workspace?: SharedFolder
  /** Opens a host port for `kubectl port-forward` and `proxy`. If absent, they listen on the node only. */
  readonly publishPort?: PublishPort
  /** If absent, no node port is open on the host. */
  readonly findNodePort?: FindNodePort
  /** Tells the user what was repaired in a stored lab. */
  readonly warn?: (message: string) => void
  /** A safe start: only the cluster's own containers run. */
  readonly safe?: boolean
  /** Holds an exam task, so the debugger is refused. */
  readonly exam?: boolean
  /**
   * Default true. False leaves out what only a window reads: stories, traces and past states. The run, the diagnosis and
   * the debugger are the same either way.
   */
  readonly keepsHistory?: boolean
  /** Freezes shared objects, so that tests catch mutation. */
  readonly freeze?: boolean
}
