import type { Container, Pod } from '../../../api/generated/types.ts'
import { imageVolumes, pullSecrets, startContainer } from './container-starter.ts'
import type { StartFailure } from '../status/container-statuses.ts'
import { podText } from '../events/events.ts'
import { rpcText } from '../images/image-puller.ts'
import { computePodActions } from './pod-actions.ts'
import { Cancelled, type Cancellation } from '../pod-workers/cancellation.ts'
import { graceOf, killContainer, killPod, podGraceSeconds, probeGraceSeconds } from './pod-killer.ts'
import { applyResize, resizeActions } from '../allocation/pod-resizer.ts'
import { containersToReset } from '../container/restart-all-containers.ts'
import { type PodRuntime, newestContainer } from '../pleg/pod-runtime.ts'
import type { PodDependencies } from '../pod-workers/pod-dependencies.ts'
import type { PodProgress } from '../pod-workers/pod-progress.ts'
import type { ShutdownLog } from '../pod-workers/shutdown.ts'
import type { PodVolumes } from '../volumes/pod-volumes.ts'
import { isRestartableInit } from '../container/restart-policy.ts'
import { containerHash, sandboxConfig } from './sandbox-config.ts'
import { StartError } from './start-error.ts'
import type { ContainerType } from '../metrics/kubelet-metrics.ts'
import { actionsReason } from './reason.ts'
import { failureIn } from '../../../api/machinery/typed-failure.ts'
import {
  backsOff,
  restarts,
  restartsForChange,
  startsAfterInit,
  startsEphemeral,
  waitsForInit,
  waitsForStartup,
} from '../events/container-decisions.ts'

const killCauses = { livenessProbe: 'liveness', startupProbe: 'startup', unknown: 'unknown' } as const

export interface RuntimeSyncResult {
  /** Why containers did not start, by container name. */
  readonly failures: ReadonlyMap<string, StartFailure>
  /** Containers that were started, or whose earlier start failure is resolved. */
  readonly started: ReadonlySet<string>
  /** The first error, if any. */
  readonly error: Error | undefined
  /** Why an in-place resize could not be applied. */
  readonly resizeError: string | undefined
  /** When the earliest back-off ends, virtual ms. */
  readonly retryAt: number | undefined
}

/**
 * Reconciles the pod's sandbox and containers with its spec (kuberuntime's SyncPod). Cancellation takes effect between
 * steps, and during a pull or hook.
 */
export async function syncPod(
  pod: Pod,
  runtime: PodRuntime,
  volumes: PodVolumes,
  dependencies: PodDependencies,
  cancellation: Cancellation,
  progress: PodProgress,
): Promise<RuntimeSyncResult> {
  const decided = computePodActions(pod, runtime, dependencies.prober, containerHash)
  const resize = resizeActions(pod, runtime, decided)
  const restarted = resize.kill.map(({ container }) => container)
  const actions = {
    ...decided,
    containersToKill: [...decided.containersToKill, ...resize.kill],
    initContainersToStart: [...decided.initContainersToStart, ...restarted.filter(isRestartableInit)],
    containersToStart: [
      ...decided.containersToStart,
      ...restarted.filter((container) => !isRestartableInit(container)),
    ],
  }
  dependencies.loop.stepOf(`${pod.metadata.namespace}/${pod.metadata.name}`)?.explain(actionsReason(actions))
  const failures = new Map<string, StartFailure>()
  const started = new Set<string>()
  let error: Error | undefined
  let retryAt: number | undefined
  const fail = (cause: unknown): void => {
    error ??= cause instanceof Error ? cause : new Error(String(cause))
    if (cause instanceof StartError && cause.retryAt !== undefined)
      retryAt = Math.min(retryAt ?? Infinity, cause.retryAt)
  }
  let resizeError: string | undefined
  const done = (): RuntimeSyncResult => ({ failures, started, error, resizeError, retryAt })

  if (actions.killPod) {
    if (actions.createSandbox && actions.sandboxId !== undefined)
      dependencies.events.pod(pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.')
    try {
      const isRunning = runtime.containers.some(({ state }) => state === 'running')
      const log = isRunning
        ? progress.stopping(actions.createSandbox ? 'sandbox' : 'finished', 'kill')
        : progress.unlogged()
      await killPod(pod, runtime, dependencies, { grace: graceOf(dependencies, podGraceSeconds(pod)), log })
      // A new sandbox reruns all init containers, so remove the old ones, which would count as complete.
      if (actions.createSandbox)
        for (const { id, config } of runtime.containers)
          if (pod.spec!.initContainers?.some(({ name }) => name === config.name))
            await dependencies.runtime.removeContainer(id)
    } catch (cause) {
      fail(cause)
      return done()
    }
  } else {
    for (const kill of actions.containersToKill) {
      if (kill.reason === 'livenessProbe' || kill.reason === 'startupProbe') {
        const reason = kill.reason === 'livenessProbe' ? 'liveness' : 'startup'
        dependencies.events.failure(pod, 'kill', { reason, time: dependencies.process.clock.now() }, kill.name)
      } else if (!kill.reason)
        dependencies.events.decided(pod, restartsForChange(kill.container, restarted.includes(kill.container)))
      try {
        await killContainer(
          pod,
          kill.container,
          kill.id,
          runtime.sandboxes[0]?.ips[0] ?? '',
          dependencies,
          {
            grace: graceOf(dependencies, probeGraceSeconds(pod, kill.container, kill.reason)),
            log: progress.stopping(kill.reason ? killCauses[kill.reason] : 'changed', 'kill'),
          },
          kill.message,
        )
      } catch (cause) {
        fail(cause)
        return done()
      }
    }
  }

  let sandboxId = actions.sandboxId
  let podIps: readonly string[] = runtime.sandboxes[0]?.ips ?? []
  if (actions.createSandbox) {
    try {
      await dependencies.devices.prepare(pod)
    } catch (cause) {
      progress.set({ sandboxProblem: `Failed to prepare dynamic resources: ${(cause as Error).message}` })
      dependencies.events.setupFailure(pod, { reason: 'devices' })
      // This does not fail the sync, so it is retried at the next regular sync.
      dependencies.events.pod(
        pod,
        'Warning',
        'FailedPrepareDynamicResources',
        `Failed to prepare dynamic resources: prepare dynamic resources: ${(cause as Error).message}`,
      )
      return done()
    }
    try {
      const dns = {
        clusterDns: dependencies.clusterDns,
        clusterDomain: dependencies.clusterDomain,
        host: dependencies.hostDns(),
      }
      const config = sandboxConfig(
        pod,
        actions.attempt,
        dependencies.nodeName,
        dns,
        await dependencies.runtimeHandlerOf(pod),
        (reason, message) => dependencies.events.pod(pod, 'Warning', reason, message),
      )
      sandboxId = await dependencies.runtime.runPodSandbox(
        dependencies.processesMax === undefined ? config : { ...config, processesMax: dependencies.processesMax },
      )
      dependencies.metrics.podSandboxStarted()
      podIps = (await dependencies.runtime.podSandboxStatus(sandboxId)).ips
      progress.set({ sandboxProblem: undefined, sandboxIps: podIps })
    } catch (cause) {
      progress.set({ sandboxProblem: rpcText(cause) })
      dependencies.metrics.podSandboxFailed(rpcText(cause))
      dependencies.events.setupFailure(pod, failureIn(cause, 'setup') ?? { reason: 'sandbox' })
      dependencies.events.pod(
        pod,
        'Warning',
        'FailedCreatePodSandBox',
        `Failed to create pod sandbox: ${rpcText(cause)}`,
      )
      fail(cause)
      return done()
    }
  }
  if (pod.spec!.hostNetwork) podIps = dependencies.hostIps()

  const secrets = await pullSecrets(pod, dependencies)
  const images = await imageVolumes(pod, secrets, dependencies, cancellation)
  const start = async (container: Container): Promise<boolean> => {
    if (cancellation.cancelled) throw new Cancelled()
    const held = backOffOf(pod, container, runtime, dependencies)
    if (held) {
      failures.set(container.name, { reason: 'CrashLoopBackOff', message: held.message, retryAt: held.retryAt })
      fail(held)
      return false
    }
    const last = actions.createSandbox ? undefined : newestContainer(runtime, container.name)
    if (last?.state === 'exited') dependencies.events.decided(pod, restarts(pod, container, last))
    try {
      await startContainer(
        pod,
        container,
        { sandboxId: sandboxId!, podIps, runtime, volumes, secrets, images, progress },
        dependencies,
        cancellation,
      )
      started.add(container.name)
      if (container.startupProbe && !last) dependencies.events.decided(pod, waitsForStartup(container))
      dependencies.metrics.containerStarted(pod, container.name, typeOf(pod, container))
      return true
    } catch (cause) {
      if (cause instanceof Cancelled) throw cause
      dependencies.metrics.containerFailed(
        typeOf(pod, container),
        cause instanceof StartError ? cause.reason : 'CreateContainerError',
      )
      failures.set(
        container.name,
        cause instanceof StartError
          ? { reason: cause.reason, message: cause.message, retryAt: cause.retryAt }
          : { reason: 'CreateContainerError', message: cause instanceof Error ? cause.message : String(cause) },
      )
      fail(cause)
      return false
    }
  }
  for (const container of actions.ephemeralContainersToStart)
    if (await start(container)) dependencies.events.decided(pod, startsEphemeral(container))
  for (const container of actions.initContainersToStart) {
    if (!(await start(container)) && !isRestartableInit(container)) return done()
    if (!isRestartableInit(container)) dependencies.events.decided(pod, waitsForInit(pod, container))
  }
  if (!actions.killPod && !actions.createSandbox)
    await applyResize(pod, resize.update, runtime, dependencies).catch((cause: unknown) => {
      resizeError = cause instanceof Error ? cause.message : String(cause)
      fail(cause)
    })
  const finished = pod.spec?.initContainers?.filter((container) => !isRestartableInit(container))
  const isFirstStart = ({ name }: Container): boolean => !runtime.containers.some(({ config }) => config.name === name)
  if (finished?.length && actions.containersToStart.some(isFirstStart))
    dependencies.events.decided(pod, startsAfterInit(pod, finished))
  for (const container of actions.containersToStart) await start(container)
  return done()
}

/**
 * RestartAllContainers: removes all containers but keeps the sandbox. The next sync starts with the first init
 * container.
 */
export async function resetContainers(
  pod: Pod,
  runtime: PodRuntime,
  dependencies: PodDependencies,
  progress: PodProgress,
): Promise<void> {
  let log: ShutdownLog | undefined
  for (const { container, status } of containersToReset(pod, runtime)) {
    if (status.state !== 'exited')
      await killContainer(
        pod,
        container,
        status.id,
        runtime.sandboxes[0]?.ips[0] ?? '',
        dependencies,
        { grace: graceOf(dependencies, 0), log: (log ??= progress.stopping('restart-all', 'kill')) },
        'killing',
      )
    await dependencies.runtime.removeContainer(status.id)
    dependencies.cache.invalidate(pod.metadata.uid!, status.sandboxId)
  }
}

/** Returns a CrashLoopBackOff error, and records an event, if the container is still in back-off. */
function backOffOf(
  pod: Pod,
  container: Container,
  runtime: PodRuntime,
  dependencies: PodDependencies,
): StartError | undefined {
  const last = runtime.containers.find((each) => each.config.name === container.name && each.state === 'exited')
  if (!last) return undefined
  const key = backOffKey(pod, container)
  const now = dependencies.process.clock.now()
  const until = dependencies.crashBackOff.waitsUntil(key, last.finishedAt, now)
  if (until === undefined) {
    dependencies.crashBackOff.next(key, last.finishedAt, now)
    return undefined
  }
  dependencies.events.container(
    pod,
    container,
    'Warning',
    'BackOff',
    `Back-off restarting failed container ${container.name} in pod ${podText(pod)}`,
  )
  dependencies.events.decided(pod, backsOff(container, last, dependencies.crashBackOff.delayMs(key)))
  dependencies.events.waited(pod, 'of back-off', last.finishedAt, until)
  return new StartError(
    'CrashLoopBackOff',
    `back-off ${goSeconds(dependencies.crashBackOff.delayMs(key))} restarting failed container=${container.name} pod=${podText(pod)}`,
    until,
  )
}

/** Formats like a Go duration: 10s, 1m20s, 5m0s. */
function goSeconds(ms: number): string {
  const seconds = Math.round(ms / 1000)
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`
}

/** As upstream, the key includes the container's hash, so a spec change resets the back-off. */
export function backOffKey(pod: Pod, container: Container): string {
  return `${pod.metadata.uid}_${container.name}_${containerHash(container)}`
}

function typeOf({ spec }: Pod, container: Container): ContainerType {
  return spec?.containers.includes(container)
    ? 'container'
    : spec?.initContainers?.includes(container)
      ? 'init_container'
      : 'ephemeral_container'
}
