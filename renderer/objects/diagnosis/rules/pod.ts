import { buildCommand } from '../../../shared/commands/build-command.ts'
import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  eventEvidence,
  evidence,
  kubectl,
  listStep,
  type Context,
  type RuleResult,
} from '../diagnosis.ts'
import { dependenciesOf } from '../../relations/references.ts'
import type { Stored } from '../snapshot.ts'
import { diagnoseContainers } from './container.ts'
import { diagnoseScheduling } from './scheduling.ts'

type Pod = Stored<'Pod'>

export function diagnosePod(pod: Pod, context: Context): RuleResult {
  const { snapshot } = context
  if (pod.status?.phase === 'Succeeded') return undefined
  if (pod.status?.phase === 'Failed')
    return pod.metadata.deletionTimestamp ? undefined : (endedByKubelet(pod) ?? diagnoseContainers(pod, snapshot))
  const nodeName = pod.spec?.nodeName
  const node = nodeName ? snapshot.get('Node', nodeName) : undefined
  if (node && !condition(node, 'Ready', 'True')) return causedBy(context, [node], "The pod's node is not ready.")
  if (pod.metadata.deletionTimestamp) return undefined
  if (!nodeName) return missingDependency(pod, context) ?? diagnoseScheduling(pod, context)
  if (snapshot.lacks('Node', nodeName)) {
    return {
      reason: 'Node not found',
      cause: `The pod is bound to node ${code(nodeName)}, which does not exist.`,
      evidence: evidence('spec.nodeName', nodeName),
      next: listStep('nodes', '', 'List the nodes'),
    }
  }
  return (
    missingDependency(pod, context) ??
    diagnoseContainers(pod, snapshot) ??
    setupFailure(pod, context) ??
    notReady(pod, context) ??
    stuckResize(pod)
  )
}

function endedByKubelet(pod: Pod): RuleResult {
  const { reason, message = '' } = pod.status ?? {}
  if (!reason) return undefined
  const nodeName = pod.spec?.nodeName ?? ''
  const node = `Node ${code(nodeName)}`
  const onNode = {
    purpose: "Check the node's labels, conditions and pods",
    command: buildCommand('kubectl describe node', [nodeName]),
  }
  const onPod = kubectl('get', pod, "Check the pod's limits", { '-o': 'yaml' })
  const finding = (cause: string, next = onNode): RuleResult => ({
    reason,
    cause,
    evidence: evidence('Pod status', message || reason),
    next,
  })
  if (reason.startsWith('OutOf'))
    return finding(`${node} rejected the pod, which requests more ${code(reason.slice(5))} than is left there.`)
  if (reason === 'NodeAffinity')
    return finding(`${node} rejected the pod, whose node selector or affinity excludes it.`)
  if (reason === 'NodePorts') return finding(`${node} rejected the pod because its host port is in use.`)
  if (reason === 'Preempting') return finding('The kubelet stopped the pod to make room for a critical pod.')
  if (reason === 'DeadlineExceeded')
    return finding(`The pod ran longer than its activeDeadlineSeconds of ${pod.spec?.activeDeadlineSeconds}.`, onPod)
  const scarce = /low on resource: ([\w-]+)/.exec(message)?.[1]
  if (scarce) return finding(`${node} ran low on ${scarce} and evicted the pod.`)
  const pressure = /had condition: \[?(\w+)/.exec(message)?.[1]
  if (pressure) return finding(`${node} rejected the pod because it is under ${pressure}.`)
  const volume = /EmptyDir volume "(.+?)"/.exec(message)?.[1]
  if (volume)
    return finding(`The pod was evicted because emptyDir volume ${code(volume)} exceeded its sizeLimit.`, onPod)
  if (/ephemeral/.test(message)) return finding('The pod was evicted for exceeding its ephemeral-storage limit.', onPod)
  return finding(`${node} terminated the pod with reason ${code(reason)}.`)
}

function missingDependency(pod: Pod, context: Context): RuleResult {
  if (pod.status?.phase !== 'Pending') return undefined
  const { snapshot } = context
  const { namespace } = pod.metadata
  const required = dependenciesOf(pod).filter(({ optional }) => !optional)
  const missing = required.find(({ kind, name }) => snapshot.lacks(kind, name, namespace))
  if (!missing) {
    const claims = required.flatMap(({ kind, name }) =>
      kind === 'PersistentVolumeClaim' ? [snapshot.get(kind, name, namespace)] : [],
    )
    return causedBy(context, claims, 'The pod is waiting for a volume.')
  }
  const { kind, name } = missing
  const event = snapshot.events(pod, /^Failed/).find(({ message }) => message?.includes(`"${name}"`))
  return {
    reason: `${kind === 'PersistentVolumeClaim' ? 'Claim' : kind} not found`,
    cause: `The pod needs ${kind} ${code(name)}, which does not exist in namespace ${code(namespace)}.`,
    evidence: event ? eventEvidence(event) : evidence('Pod spec', `${kind} ${name}`),
    next: listStep(`${kind.toLowerCase()}s`, namespace, 'Look for a misspelled name, or create it'),
  }
}

function setupFailure(pod: Pod, { snapshot }: Context): RuleResult {
  if (pod.status?.phase !== 'Pending' || condition(pod, 'PodReadyToStartContainers', 'True')) return undefined
  const [event] = snapshot.events(
    pod,
    /^(Failed(Mount|AttachVolume|MapVolume|CreatePodSandBox|PrepareDynamicResources)|NetworkNotReady)$/,
  )
  if (!event) return undefined
  const { reason = '', message = '' } = event
  const handler = /no runtime for "(.+?)"/.exec(message)?.[1]
  const volume = /for volume "(.+?)"/.exec(message)?.[1]
  let why = 'the node cannot create its sandbox'
  if (handler) why = `the node has no runtime handler ${code(handler)} for its RuntimeClass`
  else if (/Mount|Volume/.test(reason))
    why = `${volume ? `volume ${code(volume)}` : 'a volume'} cannot be attached or mounted`
  else if (reason.endsWith('Resources')) why = 'the node cannot prepare its devices'
  else if (/network/i.test(message)) why = 'the CNI plugin cannot set up its network'
  return {
    reason,
    cause: `The pod cannot start: ${why}.`,
    evidence: eventEvidence(event),
    next: kubectl('describe', pod, "Read the kubelet's events"),
  }
}

function notReady(pod: Pod, { snapshot }: Context): RuleResult {
  const ready = condition(pod, 'Ready', 'False')
  if (!ready) return undefined
  const { name, namespace = '', ownerReferences } = pod.metadata
  const common = {
    warning: true,
    evidence: conditionEvidence(ready),
    next: kubectl('describe', pod, 'Check the containers and conditions'),
  }
  const gate = pod.spec?.readinessGates?.find(({ conditionType }) => !condition(pod, conditionType, 'True'))
  if (gate && ready.reason === 'ReadinessGatesNotReady')
    return {
      ...common,
      reason: ready.reason,
      cause: `No controller has set readiness gate ${code(gate.conditionType)} to True.`,
    }
  const done = pod.status?.containerStatuses?.find(
    ({ state }) => snapshot.secondsSince(state?.terminated?.finishedAt) > 10,
  )
  if (done) {
    const result = ownerReferences?.[0]?.kind === 'Job' ? 'the Job cannot complete' : 'the pod is not ready'
    return {
      ...common,
      reason: 'NotReady',
      cause: `Container ${code(done.name)} has finished while another still runs, so ${result}.`,
    }
  }
  const init = pod.status?.initContainerStatuses?.findLast(
    ({ state, ready }) => !ready && snapshot.secondsSince(state?.running?.startedAt) > 60,
  )
  if (!init) return undefined
  return {
    ...common,
    reason: 'Init container running',
    cause: `Init container ${code(init.name)} has run for over a minute, and the other containers wait for it.`,
    log: { namespace, pod: name, container: init.name, previous: false, restarts: init.restartCount },
    next: {
      purpose: 'See what it waits for',
      command: buildCommand('kubectl logs', [name], { '-n': namespace, '-c': init.name }),
    },
  }
}

function stuckResize(pod: Pod): RuleResult {
  const pending = condition(pod, 'PodResizePending', 'True')
  const resize = pending ?? condition(pod, 'PodResizeInProgress', 'True')
  if (!resize?.reason) return undefined
  return {
    reason: `Resize${resize.reason}`,
    warning: true,
    cause:
      `The pod keeps its old resources: ` +
      `${pending ? 'its node lacks the resources for the resize' : 'the kubelet cannot apply the new limits'}.`,
    evidence: conditionEvidence(resize),
    next: kubectl('get', pod, 'Compare the resources in spec and status', { '-o': 'yaml' }),
  }
}
