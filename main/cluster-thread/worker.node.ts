import { parentPort } from 'node:worker_threads'
import { serveWindow } from '../../preload/contract/serve.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import { useNativeCrypto } from '../api/machinery/x509/native-crypto.node.ts'
import { entropyOf, newEntropyKey } from '../kernel/entropy.node.ts'
import { countingHost, nodeHost } from '../kernel/host.node.ts'
import { openGate } from '../kernel/output-gate.ts'
import { createPki } from '../control-plane/apiserver/pki/pki.node.ts'
import { requestSignatureProblem } from '../control-plane/apiserver/pki/request-signature.node.ts'
import { es256Tokens } from '../control-plane/apiserver/pki/tokens.node.ts'
import { assistantService } from '../experiments/assistant/service.node.ts'
import { Cluster } from '../cluster/cluster.ts'
import { shutdownGraceMs } from '../cluster/shutdown.ts'
import { withConsoleServices } from '../cluster/console/console-services.ts'
import {
  httpsTransport,
  openHostSockets,
  publishPort,
  recordProvenance,
  storedPortPolicy,
  type HostSockets,
} from './host-sockets.node.ts'
import { withheldPort, type PublishPort } from '../node-commands/clients/listening.ts'
import { imageCatalogue } from '../cluster/spec/image-catalogue.ts'
import { hasExplicitSeed } from '../cluster/spec/seed.ts'
import type { FromThread, ThreadOptions, ToReplay, ToThread } from './thread.ts'
import { renewKeyPairs, renewNodeCertificates } from '../cluster/startup/renew-certificates.ts'
import type { RunStart } from '../experiments/replay/recording.ts'
import { discardedDisks } from '../experiments/replay/starting-disks.ts'
import { StoredDisks } from './disk-storage/stored-disks.node.ts'
import { BranchStart } from './branch.node.ts'
import { withProblemsCall } from './problems-service.node.ts'
import { threadDownloads } from './downloads.node.ts'
import { GatedFrames } from './gated-frames.node.ts'
import { limitHeapGrowth } from './heap-growth.node.ts'
import { outsideCalls } from './outside-calls.node.ts'
import { HostPorts } from './listeners/host-ports.node.ts'
import { isUntrusted, listedPublisher, withHostPorts } from './lab-ports.node.ts'
import { RunRecording } from './recording.node.ts'
import { reportFaults, reportStartup, sendHeartbeats } from './reports.node.ts'
import { damageFailure, gatedTransport, readRevisionFloor, storedDisks, withStorageCalls } from './storage.node.ts'
import { StoredClock } from './stored-clock.node.ts'
import { threadServices } from './thread-services.node.ts'

/**
 * The cluster's worker thread. It boots and paces the cluster, serves its API on a real socket, and serves its views to
 * the lab.
 */
const port = parentPort!
const post = (message: FromThread): void => port.postMessage(message)

/** etcd's endpoint opens after this long, even if not every node is Ready. */
const etcdOpenTimeoutMs = 5_000
/** About how long a lesson's setup takes. */
const lessonSetupMs = 2_000

/**
 * The first part of a run is at full speed. A new lab starts this far in the past, so that boot ends at the host's
 * time.
 */
const bootMs = 30_000
/** A lead of up to this much over the host's clock results from quick restarts, and is slewed away. */
const slewMaxMs = 600_000
/** How much real time one write of the stored clock covers. */
const clockMarginMs = 10_000

const warn = (message: string): void => post({ type: 'warning', message })
let clock: StoredClock | undefined
let stored: StoredDisks | undefined

/** Messages that arrive before the cluster exists. */
const early: unknown[] = []
const keep = (message: unknown): void => void early.push(message)
const isCancelled = (): boolean => early.some((message) => (message as ToThread).type === 'stop')

/** The latest target of a trailing replay, which supersedes those before it. */
async function nextTarget(): Promise<ToReplay | undefined> {
  while (!isCancelled()) {
    const targets = (early as (ToReplay | ToThread)[]).filter((message) => message.type === 'replay-to')
    for (const target of targets) early.splice(early.indexOf(target), 1)
    if (targets.length > 0) return targets.at(-1)
    await new Promise((resolve) => port.once('message', resolve))
  }
  return undefined
}

async function run(): Promise<void> {
  port.on('message', keep)
  await new Promise((resolve) => port.once('message', resolve))
  const options = early.shift() as ThreadOptions
  let store = discardedDisks
  if (options.disks !== undefined) {
    stored = new StoredDisks(options.disks, {
      warn,
      onBlocked: (message, output) => post({ type: 'blocked', message, output }),
    })
    clock = new StoredClock(options.disks, (time) => stored?.saveClock(time), warn)
    store = storedDisks(options.disks, stored)
  }
  limitHeapGrowth()
  useNativeCrypto()
  const rehearsals = options.isReplay ? await import('./rehearsal-start.node.ts') : undefined
  const { rehearsal } = options
  const start = options.branch?.plan.start ?? (rehearsal && rehearsals?.runStartOf(rehearsal)) ?? newRun(options)
  const { epoch, pki, revisionFloor, entropy } = start
  const branch = options.branch && new BranchStart(options.branch)
  if (branch && stored) await branch.copyDisksTo(stored)
  const disks = branch && !stored ? branch.disks : store
  const recording = new RunRecording(options, start, disks)
  const outside = httpsTransport()
  const downloads = threadDownloads(post)
  const publish: PublishPort = (machine, to) =>
    branch?.isSealed ? { port: Promise.resolve(withheldPort), close: () => {} } : publishPort(cluster, machine, to)
  const outbound = outsideCalls(post, gatedTransport(outside.perform, stored), options.isLoopbackOpen === true)
  const hostPorts = new HostPorts(() => !branch?.isSealed && isUntrusted(options))
  const publishListed = listedPublisher(hostPorts, publish)
  const cluster: Cluster = new Cluster({
    spec: options.spec,
    host: options.memories ? countingHost(options.memories) : nodeHost,
    epoch,
    randomness: entropy && { entropy: entropyOf(entropy.key), isRestart: entropy.isRestart },
    safe: options.safe,
    exam: options.exam,
    keepsHistory: !options.headless,
    tokens: es256Tokens(pki.tokenKey),
    verifyRequest: requestSignatureProblem,
    caCertificate: pki.ca.certificate,
    keyPairs: pki,
    portPolicy: storedPortPolicy(options),
    images: imageCatalogue,
    unknownImages: options.unknownImages,
    publishPort: branch?.deferring(publishListed) ?? publishListed,
    findNodePort: (protocol, nodePort) =>
      branch?.isSealed ? Promise.resolve(withheldPort) : hostPorts.findNodePort(protocol, nodePort),
    download: downloads.download,
    performOutbound: outbound.perform,
    outputGate: stored?.gate,
    commandGate: stored?.commandGate,
    revisionFloor,
    warn: branch ? undefined : warn,
    ...recording.clusterOptions,
  })
  recording.follow(cluster)
  const assist = assistantService(cluster, () => (branch?.isSealed ? (ms) => cluster.stepDuration(ms) : undefined))
  reportFaults(cluster, post)
  sendHeartbeats(cluster, post)
  if (rehearsal) boot(cluster)
  const reached = await (rehearsal
    ? rehearsals?.runToPause(cluster, rehearsal, { post, isCancelled })
    : branch?.replay(
        cluster,
        () => boot(cluster),
        recording.workspace,
        { tell: post, isCancelled, nextTarget },
        rehearsals?.rehearsalHandlers(cluster, post),
      ))
  if (reached && 'refusal' in reached) {
    recording.close()
    post({ type: 'branch-refused', ...reached })
    // A lab that cancelled the replay need not wait for the thread to end by itself.
    post({ type: 'stopped' })
    return port.close()
  }
  if (branch?.isSealed) downloads.close('a trial makes no downloads')
  if (branch?.isSealed) outbound.close('a trial makes no outside calls')
  if (reached && stored) {
    clock?.save(cluster.kernel.now())
    await stored.settle()
  }
  let sockets: HostSockets | undefined
  try {
    if (!branch?.isSealed) sockets = await openHostSockets(cluster, options, hostPorts)
  } catch (error) {
    const inUse =
      (error as NodeJS.ErrnoException).code === 'EADDRINUSE' || (error as NodeJS.ErrnoException).code === 'EACCES'
    return post({
      type: 'failed',
      message: inUse
        ? `port ${options.port} on 127.0.0.1 cannot be used: ${(error as NodeJS.ErrnoException).code}`
        : (error as Error).message,
      usage: inUse,
    })
  }
  const services = withConsoleServices(
    cluster,
    recording.withCalls(
      withStorageCalls(cluster, stored, withProblemsCall(cluster, withHostPorts(hostPorts, threadServices(cluster)))),
    ),
    publish,
  )
  const frames = new GatedFrames((frame) => post({ type: 'frame', frame }), stored)
  const calls: object = { ...services.calls, 'assistant.ask': assist }
  const window = serveWindow({ ...services, calls } as LabServices, frames.send)
  const receive = (message: ToThread): void => {
    if (message.type === 'frame') {
      frames.note(message.frame)
      window.receive(message.frame)
    } else if (message.type === 'download-granted') cluster.network.downloads.granted(message.origin)
    else if (message.type === 'call-permit') outbound.receive(message)
    else if (message.type !== 'stop') downloads.receive(message)
    else {
      downloads.close()
      outbound.close()
      recording.close()
      void Promise.resolve(sockets?.close())
        .then(() => stop(cluster, message.containersLimitMs, options.stoppedFlag))
        .finally(() => outside.close())
    }
  }
  recording.goLive()
  recordProvenance(cluster.kernel, options, start)
  cluster.pacer.beforeAdvance((time) => clock?.reserve(time, clockMarginMs * Math.min(cluster.pacer.speed, 30)))
  if (branch) branch.goLive(cluster)
  else if (rehearsal) cluster.pacer.startPaused()
  else {
    boot(cluster)
    startClock(cluster, options)
  }
  reportStartup(cluster, (message) => post(options.safe ? message : (damageFailure(message, options.disks) ?? message)))
  post({ type: 'listening', access: sockets?.access, pki, isRestart: entropy?.isRestart ?? false })
  port.on('message', receive).off('message', keep)
  for (const message of early.splice(0)) receive(message as ToThread)
  // gRPC is slow to load, so etcd's endpoint opens after the cluster is ready, or after a timeout.
  let opening: Promise<void> | undefined
  const openEtcd = async (): Promise<void> =>
    (opening ??= sockets?.openEtcd().then((access) => post({ type: 'etcd', access })))
  const late = setTimeout(() => void openEtcd(), etcdOpenTimeoutMs)
  // Deferred, so that it follows the `ready` message of a branch that is ready.
  if (reached) setImmediate(() => post({ type: 'branched', moment: reached }))
  await cluster.ready
  // A lab that cannot write to its folder cannot answer either.
  await new Promise<void>((resolve) =>
    (stored?.gate ?? openGate)(resolve, (cause) => post({ type: 'progress', progress: 'waiting for the disk', cause })),
  )
  post({ type: 'ready', startupMs: Date.now() - (branch?.launchedAt ?? options.launchedAt) })
  // A lesson is set up next, which should wait neither for gRPC nor for the loader to save the bytecode.
  if (options.continuesTime && !reached) await new Promise((resolve) => setTimeout(resolve, lessonSetupMs).unref())
  clearTimeout(late)
  openEtcd().catch(fail)
}

function newRun({ pki, folder, spec, continuesTime }: ThreadOptions): RunStart {
  const stoppedAt = clock?.bound ?? 0
  const epoch = continuesTime && pki && stoppedAt > 0 ? stoppedAt : Math.max(Date.now() - bootMs, stoppedAt)
  // A stored count of starts would repeat after a restore or an import.
  const isRestart = pki !== undefined || stoppedAt > 0
  return {
    epoch,
    pki: pki ? renewKeyPairs(pki, epoch) : createPki({ now: Date.now(), nodeName: spec.machines[0]?.name }),
    revisionFloor: readRevisionFloor(folder),
    entropy: isRestart || !hasExplicitSeed(spec) ? { key: newEntropyKey(), isRestart } : undefined,
  }
}

function boot(cluster: Cluster): void {
  renewNodeCertificates(cluster)
  cluster.boot()
  // Node group instances exist only once the cloud has booted.
  if (cluster.cloud) renewNodeCertificates(cluster)
}

function startClock({ pacer, kernel }: Cluster, options: ThreadOptions): void {
  pacer.setSpeed(options.speed === 0 ? Infinity : options.speed)
  const wall = Date.now()
  const leadMs = Math.max(0, kernel.now() + bootMs - wall)
  pacer.resume(options.continuesTime && options.pki ? kernel.now() + bootMs : wall + leadMs)
  if (options.speed === 1 && leadMs <= slewMaxMs) pacer.slew(leadMs)
}

async function stop(cluster: Cluster, containersLimitMs: number, stoppedFlag: Int32Array): Promise<void> {
  // An ephemeral lab keeps nothing that its containers could save.
  if (!stored) await cluster.stop()
  else {
    clock?.reserve(cluster.kernel.now() + shutdownGraceMs, 0)
    if (!(await cluster.shutDown(containersLimitMs)))
      warn('some containers did not stop in time; data that they held only in memory is lost')
  }
  clock?.save(cluster.kernel.now())
  await stored?.close()
  Atomics.store(stoppedFlag, 0, 1)
  Atomics.notify(stoppedFlag, 0)
  post({ type: 'stopped' })
  port.close()
}

function fail(error: unknown): void {
  post({ type: 'failed', message: error instanceof Error ? error.message : String(error), usage: false })
}

/** The loader saves this thread's bytecode once this resolves. */
export const started = run().catch(fail)
