import { createHash } from 'node:crypto'
import { restClient } from '../../../main/api/client/rest-client.ts'
import type { ApiClient } from '../../../main/api/client/contract.ts'
import { Cluster } from '../../../main/cluster/cluster.ts'
import type { ClusterOptions } from '../../../main/cluster/spec/cluster-options.ts'
import { adminCertificate } from '../../../main/cluster/external-input/external-inputs.ts'
import { imageCatalogue } from '../../../main/cluster/spec/image-catalogue.ts'
import { standardSpec, type ClusterSpec } from '../../../main/cluster/spec/spec.ts'
import type { OutboundTransport } from '../../../main/control-plane/apiserver/outbound/egress.ts'
import { createPki, type Pki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { es256Tokens, generateTokenKey } from '../../../main/control-plane/apiserver/pki/tokens.node.ts'
import type { DiskBacking } from '../../../main/kernel/disk.ts'
import { nodeHost } from '../../../main/kernel/host.node.ts'
import { HttpClient } from '../../../main/kernel/http.ts'
import type { Machine } from '../../../main/kernel/machine.ts'
import type { Trace } from '../../../main/kernel/trace.ts'
import { advanceUntil } from '../../support/advance-until.ts'

/** The virtual time at which these runs start. Any fixed value works. */
export const epoch = Date.UTC(2026, 0, 5, 9)

const tokenKey = generateTokenKey()
const standardPki = createPki({ now: epoch })

/** A whole cluster on the virtual clock, with a client on the control-plane machine. */
export interface SimulatedLab {
  readonly cluster: Cluster
  readonly client: ApiClient
  /** Runs until `condition` returns true; throws after `limitMs` of virtual time. */
  until(condition: () => boolean | Promise<boolean>, limitMs?: number, what?: string): Promise<void>
  /** Like `until`, for a slow condition that settles its own requests. */
  pollEachSecond(condition: () => boolean | Promise<boolean>, limitMs: number, what?: string): Promise<void>
  settle<T>(promise: Promise<T>): Promise<T>
  /** A digest of every span so far, with its place, time and parent. Needs the option `digest`. */
  traceDigest(): string
  /** The event count and trace digest, read together because a paced run may continue after it is stopped. */
  fingerprint(): { readonly executed: number; readonly digest: string }
}

export function createLab(
  options: {
    seed?: number
    epoch?: number
    workers?: number
    spec?: ClusterSpec
    freeze?: boolean
    /** Hashes every span, for `traceDigest` and `fingerprint`. This slows the run. */
    digest?: boolean
    backingOf?: (machine: string) => DiskBacking
    performOutbound?: OutboundTransport
    pki?: Pki
    host?: ClusterOptions['host']
  } & Pick<
    ClusterOptions,
    'unknownImages' | 'workspace' | 'publishPort' | 'download' | 'commandGate' | 'randomness' | 'warn' | 'keepsHistory'
  > = {},
): SimulatedLab {
  const pki = options.pki ?? standardPki
  const cluster = new Cluster({
    spec: options.spec ?? standardSpec('test', options.seed ?? 1, options.workers ?? 3),
    host: options.host ?? nodeHost,
    epoch: options.epoch ?? epoch,
    randomness: options.randomness,
    warn: options.warn,
    keepsHistory: options.keepsHistory,
    tokens: es256Tokens(tokenKey),
    caCertificate: pki.ca.certificate,
    keyPairs: pki,
    images: imageCatalogue,
    unknownImages: options.unknownImages,
    workspace: options.workspace,
    publishPort: options.publishPort,
    download: options.download,
    commandGate: options.commandGate,
    freeze: options.freeze ?? true,
    ...(options.backingOf ? { backingOf: options.backingOf } : {}),
    ...(options.performOutbound ? { performOutbound: options.performOutbound } : {}),
  })
  const traceDigest = options.digest ? digestSpans(cluster.kernel.trace) : noDigest
  let client!: ApiClient
  const settle = <T>(promise: Promise<T>): Promise<T> => cluster.kernel.settle(promise)
  const controlPlane = cluster.machines.get(cluster.options.spec.machines[0]!.name) as Machine
  controlPlane.start('tester', (process) => {
    client = restClient(new HttpClient(process, cluster.server, adminCertificate), { userAgent: 'tester' })
    return {}
  })
  return {
    cluster,
    client,
    settle,
    fingerprint: () => ({ executed: cluster.kernel.executed, digest: traceDigest() }),
    traceDigest,
    until: (condition, limitMs = 120_000, what = 'the condition') =>
      advanceUntil(cluster.kernel, what, limitMs, () => {
        const outcome = condition()
        return typeof outcome === 'boolean' ? outcome : settle(outcome)
      }),
    pollEachSecond: (condition, limitMs, what = 'the condition') =>
      advanceUntil(cluster.kernel, what, limitMs, condition, 1_000),
  }
}

function digestSpans(trace: Trace): () => string {
  const hash = createHash('sha256')
  let spans = 0
  trace.onSpan((span, phase) => {
    spans++
    hash.update(
      `${phase} ${span.id} ${span.parent} ${span.where} ${span.name} ${span.start} ${span.end ?? ''} ${JSON.stringify(span.attributes)}\n`,
    )
  })
  return () => `${spans} spans ${hash.copy().digest('hex')}`
}

function noDigest(): never {
  throw new Error('this lab was created without `digest: true`')
}

/** A lab with every node Ready. */
export async function bootedLab(options: Parameters<typeof createLab>[0] = {}): Promise<SimulatedLab> {
  const lab = createLab(options)
  lab.cluster.boot()
  let ready = false
  void lab.cluster.ready.then(() => {
    ready = true
  })
  await lab.until(() => ready, 120_000, 'every node Ready')
  return lab
}
