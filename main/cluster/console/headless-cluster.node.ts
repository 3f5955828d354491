import type { MachineryView } from '../../../preload/contract/observe.ts'
import { useNativeCrypto } from '../../api/machinery/x509/native-crypto.node.ts'
import { createPki } from '../../control-plane/apiserver/pki/pki.node.ts'
import { requestSignatureProblem } from '../../control-plane/apiserver/pki/request-signature.node.ts'
import { es256Tokens } from '../../control-plane/apiserver/pki/tokens.node.ts'
import type { Downloader } from '../../kernel/downloads.ts'
import { entropyOf } from '../../kernel/entropy.node.ts'
import { nodeHost } from '../../kernel/host.node.ts'
import { MemoryDisks } from '../../kernel/memory-disks.ts'
import type { NoteLog } from '../../kernel/not-simulated.ts'
import { Cluster, type Fault } from '../cluster.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'
import { imageCatalogue } from '../spec/image-catalogue.ts'
import type { ClusterSpec } from '../spec/spec.ts'
import type { ScoreTraffic } from '../live-traffic/inputs.ts'
import { ConsoleSessions } from './console-sessions.ts'
import { captureLab, type LabCapture } from './lab-capture.ts'
import { commandRunner, type RunCommand } from './run-command.ts'

const epoch = Date.UTC(2026, 0, 5, 9)
const limitMs = 24 * 3_600_000

/** Receives the cluster before it boots. `calls` keeps only what `orrery-grade calls` reads, and no history. */
type Observe = ((cluster: Cluster) => void) | 'calls'

/** A cluster that can be stopped and started again, like a stored lab. */
export interface RestartableCluster {
  readonly spec: ClusterSpec
  readonly run: RunCommand
  readonly score: ScoreTraffic
  notes(): NoteLog
  machinery(): MachineryView
  fault(fault: Fault): void
  /** Stops in order and boots from the disks. It does not wait for the cluster, which may be broken. */
  restart(): Promise<void>
}

/** Boots a cluster without sockets or disks, and runs its virtual clock until `work` ends. `work` may wait only for
 *  commands: the clock does not stop for anything else. The observer, the history and the timeline run only for `observe`. */
export async function withHeadlessCluster<T>(
  spec: ClusterSpec,
  work: (
    run: RunCommand,
    score: ScoreTraffic,
    notes: NoteLog,
    capture: () => LabCapture,
    cluster: Cluster,
  ) => Promise<T>,
  download?: Downloader,
  observe?: Observe,
): Promise<T> {
  const { cluster, run } = boot(optionsOf(spec, download), observe)
  try {
    await cluster.kernel.settle(cluster.ready)
    const score: ScoreTraffic = (command) => cluster.load.score(command)
    return await cluster.kernel.settle(
      work(run, score, cluster.kernel.notes, () => captureLab(cluster), cluster),
      limitMs,
    )
  } finally {
    powerOff(cluster)
  }
}

/** Like `withHeadlessCluster`, with disks in memory. Its starts differ from each other, and are the same in every run. */
export async function withRestartableCluster<T>(
  spec: ClusterSpec,
  work: (cluster: RestartableCluster) => Promise<T>,
  download?: Downloader,
  observe?: 'calls',
): Promise<T> {
  let disks = new MemoryDisks([])
  const options: ClusterOptions = { ...optionsOf(spec, download), backingOf: (name) => disks.backingOf(name) }
  let { cluster, run } = boot(options, observe)
  let requestRestart: (onBooted: () => void) => void
  const nextRequest = (): Promise<() => void> => new Promise((resolve) => (requestRestart = resolve))
  try {
    await cluster.kernel.settle(cluster.ready)
    let request = nextRequest()
    const done = work({
      spec,
      run: (command) => run(command),
      score: (command) => cluster.load.score(command),
      notes: () => cluster.kernel.notes,
      machinery: () => cluster.observer.machinery(),
      fault: (fault) => cluster.fault(fault),
      restart: () => new Promise((resolve) => requestRestart(resolve)),
    })
    for (let start = 2; ; start++) {
      const onBooted = await cluster.kernel.settle(Promise.race([request, done.then(() => undefined)]), limitMs)
      if (!onBooted) return await done
      await cluster.shutDown()
      disks = disks.copy()
      powerOff(cluster)
      const randomness = { entropy: entropyOf(`start ${start}`), isRestart: true }
      ;({ cluster, run } = boot({ ...options, epoch: Math.ceil(cluster.kernel.now()), randomness }, observe))
      request = nextRequest()
      onBooted()
    }
  } finally {
    powerOff(cluster)
  }
}

function optionsOf(spec: ClusterSpec, download: Downloader | undefined): ClusterOptions {
  useNativeCrypto()
  const pki = createPki({ now: epoch, nodeName: spec.machines[0]?.name })
  return {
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
  }
}

function boot(options: ClusterOptions, observe?: Observe): { cluster: Cluster; run: RunCommand } {
  const cluster = new Cluster({ ...options, keepsHistory: typeof observe === 'function' })
  if (observe === 'calls') cluster.timeline.close()
  else if (observe) observe(cluster)
  else for (const recorder of [cluster.observer, cluster.timeline]) recorder.close()
  cluster.boot()
  return { cluster, run: commandRunner(cluster, new ConsoleSessions(cluster)) }
}

/** Terminates the host threads of database containers. */
function powerOff(cluster: Cluster): void {
  for (const machine of cluster.machines.values()) machine.powerOff()
}
