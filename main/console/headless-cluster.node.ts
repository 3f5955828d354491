import { useNativeCrypto } from '../api/machinery/x509/native-crypto.node.ts'
import { createPki } from '../control-plane/apiserver/pki/pki.node.ts'
import { requestSignatureProblem } from '../control-plane/apiserver/pki/request-signature.node.ts'
import { es256Tokens } from '../control-plane/apiserver/pki/tokens.node.ts'
import type { Downloader } from '../kernel/downloads.ts'
import { nodeHost } from '../kernel/host.node.ts'
import type { NoteLog } from '../kernel/not-simulated.ts'
import { Cluster } from '../cluster/cluster.ts'
import { imageCatalogue } from '../cluster/spec/image-catalogue.ts'
import type { ClusterSpec } from '../cluster/spec/spec.ts'
import type { ScoreTraffic } from '../live-traffic/inputs.ts'
import { ConsoleSessions } from './console-sessions.ts'
import { commandRunner, type RunCommand } from './run-command.ts'

const epoch = Date.UTC(2026, 0, 5, 9)
const limitMs = 24 * 3_600_000

/** Boots a cluster without sockets or disks, and runs its virtual clock until `work` ends. `work` may wait only for
 *  commands: the clock does not stop for anything else. */
export async function withHeadlessCluster<T>(
  spec: ClusterSpec,
  work: (run: RunCommand, score: ScoreTraffic, notes: NoteLog) => Promise<T>,
  download?: Downloader,
): Promise<T> {
  useNativeCrypto()
  const pki = createPki({ now: epoch, nodeName: spec.machines[0]?.name })
  const cluster = new Cluster({
    spec,
    host: nodeHost,
    epoch,
    tokens: es256Tokens(pki.tokenKey),
    verifyRequest: requestSignatureProblem,
    caCertificate: pki.ca.certificate,
    keyPairs: pki,
    images: imageCatalogue,
    download,
    unknownImages: download ? 'hint' : 'fail',
  })
  cluster.observer.close()
  cluster.timeline.close()
  cluster.boot()
  try {
    await cluster.kernel.settle(cluster.ready)
    const run = commandRunner(cluster, new ConsoleSessions(cluster))
    const score: ScoreTraffic = (command) => cluster.load.score(command)
    return await cluster.kernel.settle(work(run, score, cluster.kernel.notes), limitMs)
  } finally {
    // Terminates the host threads of database containers.
    for (const machine of cluster.machines.values()) machine.powerOff()
  }
}
