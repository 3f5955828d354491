import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { SetupFailure } from '../../../../preload/contract/object-failure.ts'
import { code, condition, evidence, kubectl, type Finding } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { fixStep, withoutValue } from './advice.ts'
import { failureEvidence, failureReason, innermostError } from './failure-messages.ts'
import { failureOf } from './failures.ts'
import { missingData } from './missing-data.ts'
import { quantityText, tinyMemoryLimit } from './pod-resources.ts'
import { lastErrorText } from './last-error.ts'
import { claimNamesOf, rolloutDeadlock } from './rollout-deadlock.ts'
import { lacksNetwork } from './cluster.ts'
import type { ResourceClaim } from '../../../api/generated/types.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'

type Pod = Stored<'Pod'>

const opening = 'The pod cannot start'
/** As the kubelet's and the controller's Events have them. */
const reasons: Readonly<Record<SetupFailure['reason'], string>> = {
  'missing-object': 'FailedMount',
  'missing-key': 'FailedMount',
  'host-path': 'FailedMount',
  mount: 'FailedMount',
  attach: 'FailedAttachVolume',
  'multi-attach': 'FailedAttachVolume',
  devices: 'FailedPrepareDynamicResources',
  network: 'FailedCreatePodSandBox',
  sandbox: 'FailedCreatePodSandBox',
  'runtime-handler': 'FailedCreatePodSandBox',
}

const mountFailures: readonly SetupFailure['reason'][] = ['missing-object', 'missing-key', 'host-path', 'mount']

/** Reports a pod whose volumes, devices or sandbox cannot be set up. */
export function setupFailure(pod: Pod, snapshot: Snapshot): Finding | undefined {
  const lacksSandbox =
    pod.status?.phase === 'Pending'
      ? !condition(pod, 'PodReadyToStartContainers', 'True')
      : condition(pod, 'PodReadyToStartContainers', 'False')
  if (!lacksSandbox) return undefined
  const subject = { object: pod, snapshot }
  const failure = failureOf(subject, 'setup')
  if (!failure) return undefined
  const facts = failureEvidence(subject, 'setup')
  // The node has got its network since, and the pod now waits for something else.
  const node = snapshot.get('Node', pod.spec?.nodeName ?? '')
  // A lab knows of the failure before its Event is stored.
  const lackedNetwork = facts[0]
    ? failureReason(subject, 'setup') === 'NetworkNotReady'
    : failure.reason === 'network' && !failure.error
  if (lackedNetwork && node && !lacksNetwork(node)) return undefined
  const advice = adviceFor(pod, failure, snapshot)
  const isVague =
    ['mount', 'attach', 'devices', 'network', 'sandbox'].includes(failure.reason) && !advice.suspects?.[0]?.value
  const reason = snapshot.events(pod, /^NetworkNotReady$/)[0]?.reason
  return {
    code: mountFailures.includes(failure.reason) ? 'mount' : 'setup',
    reason: (failure.reason === 'network' && reason) || reasons[failure.reason],
    evidence: facts.length > 0 ? facts : evidence('Pod status', 'Pending'),
    ...advice,
    checked: isVague ? ['the objects that the pod refers to exist'] : undefined,
    cause: isVague ? prose`${advice.cause}${lastErrorText(innermostError(facts[0]?.text))}` : advice.cause,
  }
}

/** Checks whether the pod bypassed the scheduler, which reserves a pod's claims before it binds the pod. */
function skipsAllocation({ metadata, spec, status }: Pod, snapshot: Snapshot): boolean {
  return [...(spec?.resourceClaims ?? []), ...(status?.resourceClaimStatuses ?? [])].some(
    ({ resourceClaimName: name = '' }) => {
      const claim = snapshot.find({
        group: 'resource.k8s.io',
        kind: 'ResourceClaim',
        namespace: metadata.namespace ?? '',
        name,
      })
      return !!claim && !(claim as ResourceClaim).status?.reservedFor?.some(({ uid }) => uid === metadata.uid)
    },
  )
}

/** Finds the field of a claim's PersistentVolume that says what is mounted. */
function volumeSourceField(pod: Pod, name: string | undefined, snapshot: Snapshot): Suspect | undefined {
  const claimName = pod.spec?.volumes?.find((each) => each.name === name)?.persistentVolumeClaim?.claimName ?? ''
  const claim = snapshot.get('PersistentVolumeClaim', claimName, pod.metadata.namespace)
  const volume = snapshot.get('PersistentVolume', claim?.spec?.volumeName ?? '')
  const source = (['local', 'hostPath', 'nfs'] as const).find((each) => volume?.spec?.[each])
  return volume && source && withoutValue(fieldOf(volume, ['spec', source]))
}

function adviceFor(
  pod: Pod,
  failure: SetupFailure,
  snapshot: Snapshot,
): Pick<Finding, 'cause' | 'suspects' | 'next' | 'isConflict'> {
  const advice = (why: Prose, suspects?: [Suspect, ...Suspect[]], fix?: string): ReturnType<typeof adviceFor> => ({
    cause: prose`${opening}, because ${why}.`,
    suspects,
    next:
      suspects && fix
        ? fixStep(suspects[0], fix, pod, snapshot)
        : kubectl('describe', pod, "Read the kubelet's events"),
  })
  const volumes = pod.spec?.volumes ?? []
  const index = volumes.findIndex(({ name }) => name === failure.volume)
  const volume = failure.volume ? prose`volume ${code(failure.volume)}` : 'a volume'
  switch (failure.reason) {
    case 'missing-object':
    case 'missing-key':
      return (
        missingData(pod, failure, opening, snapshot) ??
        advice(prose`the kubelet has not yet tried again to mount ${volume}`)
      )
    case 'host-path': {
      const { path, type } = volumes[index]?.hostPath ?? {}
      const why = prose`${volume} needs a ${code(type)} at ${code(path)} on node ${code(pod.spec?.nodeName)}, and there is none`
      const suspect = podField(pod, ['spec', 'volumes', index, 'hostPath', 'path'], snapshot)
      return advice(why, [suspect], 'Correct the `path` or the `type` of the `hostPath` volume')
    }
    case 'mount': {
      const why = prose`${volume} cannot be attached or mounted`
      const source = volumeSourceField(pod, failure.volume, snapshot)
      if (source) return advice(why, [source])
      return index < 0 ? advice(why) : advice(why, [withoutValue(podField(pod, ['spec', 'volumes', index], snapshot))])
    }
    case 'attach':
      return advice('one of its volumes cannot be attached to the node')
    case 'multi-attach': {
      const found = advice(
        'one of its volumes is attached to another node. The access mode of that volume allows only one node at a time',
      )
      const shares = (old: Pod): boolean => claimNamesOf(old).some((name) => claimNamesOf(pod).includes(name))
      const { more = '', ...deadlock } = rolloutDeadlock(pod, shares, snapshot) ?? {}
      return { ...found, ...deadlock, cause: prose`${found.cause}${more}`, ...(more && { isConflict: true }) }
    }
    case 'devices':
      return skipsAllocation(pod, snapshot)
        ? advice(
            'its `nodeName` bypasses the scheduler. Only the scheduler allocates a ResourceClaim and reserves it for a pod',
            [podField(pod, 'spec.nodeName', snapshot)],
            'Replace `nodeName` with a `nodeSelector`',
          )
        : advice("the node cannot prepare the pod's devices")
    case 'network':
      return advice("the CNI plugin cannot set up the pod's network")
    case 'sandbox': {
      const tiny = tinyMemoryLimit(pod.spec)
      if (!tiny) return advice("the node cannot create the pod's sandbox")
      const suspect = podField(pod, tiny, snapshot)
      return advice(
        prose`its memory limit of ${quantityText('memory', suspect.value)} is too low to start any process`,
        [suspect],
        'Raise the memory limit',
      )
    }
    case 'runtime-handler': {
      const runtimeClass = snapshot.get('RuntimeClass', pod.spec?.runtimeClassName ?? '')
      return advice(
        prose`its RuntimeClass needs the runtime handler ${code(failure.handler)}, which the node does not have`,
        [podField(pod, 'spec.runtimeClassName', snapshot), ...(runtimeClass ? [fieldOf(runtimeClass, 'handler')] : [])],
        'Use a RuntimeClass whose handler the nodes have',
      )
    }
  }
}
