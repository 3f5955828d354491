import type { Container, Pod, Secret } from '../../../api/generated/types.ts'
import type { ContainerConfig } from '../../cri.ts'
import type { Cancellation } from '../pod-workers/cancellation.ts'
import { containerConfig, hasSeccompFilter } from './container-config.ts'
import { containerEnvironment } from '../container/environment.ts'
import { podText } from '../events/events.ts'
import type { NodeFacts } from '../container/field-path.ts'
import { runHook } from '../lifecycle/hooks.ts'
import type { RecordEvent } from '../images/image-puller.ts'
import { graceOf, killContainer, podGraceSeconds } from './pod-killer.ts'
import { newestContainer, type PodRuntime } from '../pleg/pod-runtime.ts'
import type { PodDependencies } from '../pod-workers/pod-dependencies.ts'
import type { PodProgress } from '../pod-workers/pod-progress.ts'
import type { PodVolumes } from '../volumes/pod-volumes.ts'
import { StartError } from './start-error.ts'
import { failureIn, withFailure } from '../../../api/machinery/typed-failure.ts'
import { imageDecision, pullDecision, startDecision } from '../events/failure-decisions.ts'

/** The inputs for starting a container, other than its spec. */
export interface StartContext {
  readonly sandboxId: string
  readonly podIps: readonly string[]
  readonly runtime: PodRuntime
  readonly volumes: PodVolumes
  readonly secrets: readonly Secret[]
  readonly images: ImageVolumes
  readonly progress: PodProgress
}

/** The image ID or pull error of each image volume, by volume name. */
export type ImageVolumes = ReadonlyMap<string, string | StartError>

/** Pulls the image, creates and starts the container, and runs its postStart hook. Throws StartError. */
export async function startContainer(
  pod: Pod,
  container: Container,
  at: StartContext,
  dependencies: PodDependencies,
  cancellation: Cancellation,
): Promise<void> {
  const { events } = dependencies
  const { sandboxId, podIps, runtime, volumes, secrets, images, progress } = at
  const fail = (reason: string, cause: unknown): never => {
    const message = cause instanceof Error ? cause.message : String(cause)
    const failure = failureIn(cause, 'start') ?? { reason: 'other' }
    events.failure(pod, 'start', failure, container.name)
    events.decided(pod, startDecision(pod, container, failure))
    events.container(pod, container, 'Warning', 'Failed', `Error: ${message}`)
    throw new StartError(reason, message)
  }
  const failPull = (error: StartError): never => {
    const failure = failureIn(error, 'pull')
    if (failure) events.failure(pod, 'pull', failure, container.name)
    events.decided(pod, failure ? pullDecision(pod, failure) : imageDecision(container, error.reason))
    events.container(pod, container, 'Warning', 'Failed', `Error: ${error.reason}`)
    throw error
  }
  const missing = (container.volumeMounts ?? [])
    .map(({ name }) => images.get(name))
    .findLast((image) => image instanceof StartError)
  if (missing instanceof StartError) return failPull(missing)
  let imageId: string
  let pulledAt: number | undefined
  try {
    const recordEvent: RecordEvent = (type, reason, message) => {
      if (reason === 'Pulling') pulledAt = dependencies.process.clock.now()
      // A restart's pull is left out, so that a crash loop stays at the stage where it fails.
      if (reason === 'Pulling' && newestContainer(runtime, container.name)?.config.image !== container.image)
        progress.pullStarted(container.image ?? '')
      events.container(pod, container, type, reason, message)
    }
    imageId = await cancellation.race(
      dependencies.puller.ensure(
        { pod, image: container.image ?? '', policy: container.imagePullPolicy, recordEvent, cancellation },
        secrets,
      ),
    )
    progress.pullEnded(true)
  } catch (cause) {
    progress.pullEnded(false)
    if (cause instanceof StartError) return failPull(cause)
    throw cause
  }
  const previous = newestContainer(runtime, container.name)
  const attempt = previous ? previous.config.attempt + 1 : restartCountInStatus(pod, container, dependencies)
  const facts = nodeFacts(dependencies, podIps)
  let config: ContainerConfig
  try {
    const namespace = pod.metadata.namespace ?? ''
    const environment = await containerEnvironment(pod, container, {
      configMap: (name) => dependencies.configMaps.get(namespace, name),
      secret: (name) => dependencies.secrets.get(namespace, name),
      services: dependencies.servicesFor(pod),
      facts,
      files: dependencies.files,
    })
    await verifyRunAsNonRoot(pod, container, imageId, dependencies)
    const plugged = await dependencies.deviceAllocations(pod, container)
    const mounts = [
      ...volumes.mountsOf(pod, container, environment, images),
      ...plugged.flatMap((device) => (device.mounts ?? []).map((mount) => ({ readOnly: false, ...mount }))),
    ]
    const variables = [
      ...environment,
      ...plugged.flatMap(({ envs = {} }) => Object.entries(envs).map(([name, value]) => ({ name, value }))),
    ]
    config = containerConfig(
      pod,
      container,
      attempt,
      imageId,
      variables,
      mounts,
      dependencies.devices.devicesOf(pod, container),
      dependencies.capacity.memoryBytes,
    )
    if (pulledAt !== undefined) config = { ...config, pulledAt }
    if (hasSeccompFilter(pod, container, dependencies.seccompDefault)) config = { ...config, seccomp: true }
    const cpus = dependencies.cpusOf(pod, container)
    if (cpus !== undefined) config = { ...config, resources: { ...config.resources, cpus } }
  } catch (cause) {
    return fail('CreateContainerConfigError', cause)
  }
  let id: string
  try {
    id = await dependencies.runtime.createContainer(sandboxId, config)
  } catch (cause) {
    return fail('CreateContainerError', cause)
  }
  if (attempt > 0) dependencies.metrics.containerRestarted(pod, container.name)
  events.container(pod, container, 'Normal', 'Created', 'Container created')
  try {
    await dependencies.runtime.startContainer(id)
  } catch (cause) {
    return fail('RunContainerError', cause)
  }
  events.container(pod, container, 'Normal', 'Started', 'Container started')
  const hook = container.lifecycle?.postStart
  if (!hook) return
  try {
    // As upstream, the hook has no time limit, and a deletion waits for it.
    const { process, runtime: cri, stack } = dependencies
    const from = process.clock.now()
    await runHook(hook, container, id, podIps[0] ?? '', { process, runtime: cri, stack })
    events.waited(pod, 'for the postStart hook', from)
  } catch (cause) {
    const refusal = failureIn(cause, 'start')?.refusal
    events.failure(
      pod,
      'kill',
      { reason: 'post-start', time: dependencies.process.clock.now(), refusal },
      container.name,
    )
    events.container(pod, container, 'Warning', 'FailedPostStartHook', 'PostStartHook failed')
    await killContainer(
      pod,
      container,
      id,
      podIps[0] ?? '',
      dependencies,
      { grace: graceOf(dependencies, podGraceSeconds(pod)), log: progress.stopping('post-start', 'kill') },
      'FailedPostStartHook',
    ).catch(() => {})
    throw new StartError('PostStartHookError', cause instanceof Error ? cause.message : String(cause))
  }
}

/** Throws if a runAsNonRoot container would run as root. Follows kuberuntime's verifyRunAsNonRoot. */
async function verifyRunAsNonRoot(
  pod: Pod,
  container: Container,
  imageId: string,
  dependencies: PodDependencies,
): Promise<void> {
  const own = container.securityContext
  const shared = pod.spec?.securityContext
  if (!(own?.runAsNonRoot ?? shared?.runAsNonRoot ?? false)) return
  const about = `(pod: ${JSON.stringify(podText(pod))}, container: ${container.name})`
  const refusal = (reason: 'root-user' | 'root-image' | 'named-user', text: string): Error =>
    withFailure(new Error(`${text} ${about}`), 'start', { reason })
  const runAsUser = own?.runAsUser ?? shared?.runAsUser
  if (runAsUser !== undefined) {
    if (runAsUser === 0) throw refusal('root-user', "container's runAsUser breaks non-root policy")
    return
  }
  const user = (await dependencies.runtime.imageStatus(imageId))?.user?.split(':')[0] ?? ''
  if (user === '' || user === '0') throw refusal('root-image', 'container has runAsNonRoot and image will run as root')
  if (!/^\d+$/.test(user))
    throw refusal(
      'named-user',
      `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root`,
    )
}

/**
 * If the runtime has lost a container, its restart count continues from the status (upstream reads the log directory).
 */
function restartCountInStatus(pod: Pod, container: Container, dependencies: PodDependencies): number {
  const status = dependencies.status.get(pod.metadata.uid!)
  const old = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])].find(
    (each) => each.name === container.name,
  )
  return old && (old.containerID || old.lastState?.terminated) ? old.restartCount : 0
}

export function nodeFacts(dependencies: PodDependencies, podIps: readonly string[]): NodeFacts {
  return { nodeName: dependencies.nodeName, hostIps: dependencies.hostIps(), podIps, ...dependencies.capacity }
}

/** Fetches the pod's image pull secrets, and records an event for missing ones. */
export async function pullSecrets(pod: Pod, dependencies: PodDependencies): Promise<Secret[]> {
  const found: Secret[] = []
  const missing: string[] = []
  for (const { name } of pod.spec?.imagePullSecrets ?? []) {
    if (!name) continue
    const secret = await dependencies.secrets.get(pod.metadata.namespace ?? '', name).catch(() => undefined)
    if (secret) found.push(secret)
    else missing.push(name)
  }
  if (missing.length > 0)
    dependencies.events.pod(
      pod,
      'Warning',
      'FailedToRetrieveImagePullSecret',
      `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`,
    )
  return found
}

/** Pulls the images of the pod's image volumes. */
export async function imageVolumes(
  pod: Pod,
  secrets: readonly Secret[],
  dependencies: PodDependencies,
  cancellation: Cancellation,
): Promise<ImageVolumes> {
  const images = new Map<string, string | StartError>()
  const recordEvent: RecordEvent = (type, reason, message) => dependencies.events.pod(pod, type, reason, message)
  for (const { name, image } of pod.spec?.volumes ?? []) {
    if (!image) continue
    const fetched = cancellation.race(
      dependencies.puller.ensure(
        { pod, image: image.reference ?? '', policy: image.pullPolicy, recordEvent, cancellation },
        secrets,
      ),
    )
    images.set(
      name,
      await fetched.catch((error: unknown) => {
        if (error instanceof StartError) return error
        throw error
      }),
    )
  }
  return images
}
