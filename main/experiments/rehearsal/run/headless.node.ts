import type { RehearsalRun } from '../../../../preload/contract/rehearsal.ts'
import { Cluster } from '../../../cluster/cluster.ts'
import { imageCatalogue } from '../../../cluster/spec/image-catalogue.ts'
import { requestSignatureProblem } from '../../../control-plane/apiserver/pki/request-signature.node.ts'
import { es256Tokens } from '../../../control-plane/apiserver/pki/tokens.node.ts'
import { nodeHost } from '../../../kernel/host.node.ts'
import { epochOf, specOf } from '../input/cluster-spec.ts'
import type { RunResult } from '../report/run-result.ts'
import { keysOf } from './keys.node.ts'
import { performRun, rehearsalLabel } from './run.ts'

const limitMs = 7 * 24 * 3_600_000

/** A run's cluster, without sockets, stored disks or downloads. */
export function clusterOf(run: RehearsalRun, keepsHistory = false): Cluster {
  const keys = keysOf(run)
  return new Cluster({
    spec: specOf(run),
    host: nodeHost,
    epoch: epochOf(run),
    tokens: es256Tokens(keys.tokenKey),
    verifyRequest: requestSignatureProblem,
    caCertificate: keys.ca.certificate,
    keyPairs: keys,
    images: imageCatalogue,
    keepsHistory,
  })
}

/** Boots the cluster and performs the run at full speed. */
export function performIn(cluster: Cluster, run: RehearsalRun): Promise<RunResult> {
  cluster.boot()
  const result = new Promise<RunResult>((resolve) =>
    cluster.kernel.input(rehearsalLabel, run, () => resolve(performRun(cluster, run))),
  )
  return cluster.kernel.settle(result, limitMs)
}

export function performHeadless(run: RehearsalRun): Promise<RunResult> {
  const cluster = clusterOf(run)
  cluster.observer.close()
  cluster.timeline.close()
  return performIn(cluster, run)
}
