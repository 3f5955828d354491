/** What the kubelet does about a pod that it cannot start or call ready, in a story's words. */
import type {
  ImagePullFailure,
  MissingData,
  ProbeFailure,
  SetupFailure,
  StartFailure,
} from '../../../../preload/contract/object-failure.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Container, Pod, Volume } from '../../../api/generated/types.ts'
import { code, joined, prose, type Prose } from '../../../text/marked-text.ts'
import { probeResultText } from '../../../api/machinery/probe-wording.ts'
import type { PodDecision } from './events.ts'

const keyIn = (pod: Pod, kind: string, name: string): ObjectKey => `${kind}/${pod.metadata.namespace}/${name}`

/** `isMounted`: the volume was set up before, and only its refresh failed. */
export function setupDecision(pod: Pod, failure: SetupFailure, node: string, isMounted = false): PodDecision {
  const volume = pod.spec?.volumes?.find(({ name }) => name === failure.volume)
  const { saw, awaits } = setupCause(pod, failure, volume, node)
  if (isMounted)
    return {
      type: 'keeps',
      saw,
      action: prose`leaves volume ${failure.volume} of Pod ${code(pod.metadata.name)} as it is`,
    }
  // A new namespace's root certificate, a node's network and an attachment all come by themselves.
  const isPassing =
    failure.reason === 'attach' ||
    (failure.reason === 'network' && failure.error === undefined) ||
    (failure.reason === 'missing-object' && failure.name === 'kube-root-ca.crt')
  return {
    type: 'waits',
    saw,
    action: prose`waits before it starts Pod ${code(pod.metadata.name)}`,
    awaits,
    isFault: !isPassing,
  }
}

type Cause = Pick<PodDecision, 'saw' | 'awaits'>

function setupCause(pod: Pod, failure: SetupFailure, volume: Volume | undefined, node: string): Cause {
  const claim = volume?.persistentVolumeClaim?.claimName
  const awaits = claim === undefined ? [] : [keyIn(pod, 'PersistentVolumeClaim', claim)]
  const subject = volume ? prose`volume ${code(volume.name)}` : 'a volume'
  switch (failure.reason) {
    case 'missing-object':
    case 'missing-key':
      return missingCause(pod, failure, subject, volume ? volumeSources(volume, failure.kind) : [])
    case 'host-path':
      return {
        saw: prose`the host path ${code(volume?.hostPath?.path)} on ${code(node)} is missing or of the wrong type`,
      }
    case 'attach':
    case 'multi-attach':
      return { saw: prose`${subject} is not attached to ${code(node)} yet`, awaits }
    case 'mount':
      return { saw: prose`${subject} cannot be mounted`, awaits }
    case 'devices':
      return { saw: 'the driver has not prepared the pod’s devices' }
    case 'network':
      return failure.error === undefined
        ? {
            saw: prose`no network plugin (CNI) has set up the pod network on ${code(node)}`,
            awaits: [`Node//${node}`],
          }
        : { saw: prose`the network plugin (CNI) on ${code(node)} fails to connect the pod` }
    case 'runtime-handler':
      return { saw: prose`the container runtime on ${code(node)} has no runtime handler ${code(failure.handler)}` }
    case 'sandbox':
      return { saw: 'the container runtime cannot create the pod’s sandbox' }
  }
}

/** The names of the ConfigMaps or Secrets that a volume shows. */
export function volumeSources(volume: Volume, kind: MissingData['kind']): string[] {
  const projected = volume.projected?.sources ?? []
  const names =
    kind === 'ConfigMap'
      ? [volume.configMap?.name, ...projected.map(({ configMap }) => configMap?.name)]
      : [volume.secret?.secretName, ...projected.map(({ secret }) => secret?.name)]
  return names.filter((name) => name !== undefined)
}

/** The names of the ConfigMaps or Secrets that give a container's variables, or only the one of `key`. */
export function variableSources(
  { env = [], envFrom = [] }: Container,
  kind: MissingData['kind'],
  key?: string,
): string[] {
  const single = env
    .map(({ valueFrom }) => (kind === 'ConfigMap' ? valueFrom?.configMapKeyRef : valueFrom?.secretKeyRef))
    .filter((reference) => key === undefined || reference?.key === key)
  const whole =
    key === undefined ? envFrom.map((from) => (kind === 'ConfigMap' ? from.configMapRef : from.secretRef)) : []
  return [...new Set([...single, ...whole].flatMap((reference) => reference?.name ?? []))]
}

function missingCause(pod: Pod, failure: MissingData, user: Prose, sources: readonly string[]): Cause {
  const { kind } = failure
  if (failure.reason === 'missing-object')
    return {
      saw: prose`${user} needs ${kind} ${code(failure.name)}, which does not exist`,
      awaits: [keyIn(pod, kind, failure.name)],
    }
  return {
    saw: prose`${user} needs the key ${code(failure.key)}, which ${kind} ${joined(sources.map(code), ' or ')} does not have`,
    awaits: sources.map((name) => keyIn(pod, kind, name)),
  }
}

export function startDecision(pod: Pod, container: Container, failure: StartFailure): PodDecision {
  const { saw, awaits } = startCause(pod, container, failure)
  return {
    type: 'waits',
    saw,
    action: 'cannot start the container, and tries again later',
    awaits,
    isFault: failure.reason !== 'other',
  }
}

function startCause(pod: Pod, container: Container, failure: StartFailure): Cause {
  const subject = prose`container ${code(container.name)}`
  switch (failure.reason) {
    case 'missing-object':
      return missingCause(pod, failure, subject, [])
    case 'missing-key':
      return missingCause(pod, failure, subject, variableSources(container, failure.kind, failure.key))
    case 'root-image':
    case 'root-user':
      return { saw: prose`${subject} would run as root, which ${code('runAsNonRoot')} forbids` }
    case 'named-user':
      return {
        saw: prose`${subject} has only a user name, and ${code('runAsNonRoot')} can only check a numeric user ID`,
      }
    case 'no-command':
      return { saw: prose`${subject} has no command, and its image has none either` }
    case 'no-executable':
      return { saw: prose`${subject} runs ${code(failure.command)}, which is not in its image` }
    case 'not-executable':
      return { saw: prose`${subject} runs ${code(failure.command)}, which is not executable` }
    case 'other':
      return { saw: prose`${subject} cannot be set up` }
  }
}

const pullCauses: Readonly<Record<ImagePullFailure['reason'], string>> = {
  'tag-not-in-catalogue': 'the simulated registry has no such tag',
  'image-not-in-catalogue': 'the simulated registry has no such image',
  'rate-limit': 'the registry’s rate limit is used up',
  platform: 'it is not built for this node’s platform',
  corrupt: 'the download is damaged',
  'no-repository': 'the registry has no such repository, or it needs a login',
  'not-found': 'the registry has no such image or tag',
  denied: 'the registry refuses access without a valid login (`imagePullSecrets`)',
  unreachable: 'the registry cannot be reached',
  other: 'the download fails',
}

export function pullDecision(pod: Pod, { reason, image }: ImagePullFailure): PodDecision {
  const needsLogin = reason === 'denied' || reason === 'no-repository' || reason === 'rate-limit'
  const secrets = needsLogin ? (pod.spec?.imagePullSecrets ?? []) : []
  return {
    type: 'waits',
    saw: prose`image ${code(image)} cannot be pulled, because ${pullCauses[reason]}`,
    isCompound: true,
    action: 'keeps trying to pull the image, and waits longer each time (ImagePullBackOff)',
    awaits: secrets.flatMap(({ name }) => (name ? [keyIn(pod, 'Secret', name)] : [])),
    isFault: true,
  }
}

/** For an image that is never asked for, by the reason of the container's waiting state. */
export function imageDecision({ image }: Container, reason: string): PodDecision | undefined {
  const action = `cannot start the container (${reason})`
  if (reason === 'InvalidImageName')
    return { type: 'waits', saw: prose`${code(image)} is not a valid image name`, action, isFault: true }
  if (reason !== 'ErrImageNeverPull') return undefined
  return {
    type: 'waits',
    saw: prose`image ${code(image)} is not on the node, and ${code('imagePullPolicy')} is Never`,
    action,
    isFault: true,
  }
}

const probeText = (type: string, { name }: Container, failure: ProbeFailure): Prose =>
  prose`the ${type} probe of container ${code(name)} ${probeResultText(failure)}`

export const killDecision = (
  type: 'liveness' | 'startup',
  container: Container,
  failure: ProbeFailure,
  threshold: number,
): PodDecision => ({
  type: 'acts',
  saw: prose`${probeText(type, container, failure)}, ${threshold > 1 ? `${threshold} times in a row` : 'once'} (its ${code('failureThreshold')})`,
  action: prose`treats container ${code(container.name)} as ${type === 'liveness' ? 'stuck' : 'unable to start'}`,
  values: {
    type: 'probe-kills',
    probe: type,
    container: container.name,
    failure: { reason: failure.reason, status: failure.status },
    threshold,
  },
  isFault: true,
})

export const unreadyDecision = (container: Container, { reason, status }: ProbeFailure): PodDecision => ({
  type: 'waits',
  saw: probeText('readiness', container, { reason, status }),
  action: prose`leaves container ${code(container.name)} running, but does not report the pod as Ready`,
  values: { type: 'readiness-failed', container: container.name, failure: { reason, status } },
  // The other results are also those of a program that is still starting.
  isFault: status === 404 || reason === 'not-tls' || reason === 'unknown-port' || reason === 'no-executable',
})
