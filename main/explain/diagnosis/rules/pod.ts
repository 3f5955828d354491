import { jsonEqual } from '../../../api/machinery/equality.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { prose } from '../../../text/marked-text.ts'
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
import { dependenciesOf } from '../../objects/relations/references.ts'
import type { Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { namesOf, suggestionText } from './advice.ts'
import { bypassedScheduler } from './claim.ts'
import { diagnoseContainers } from './container.ts'
import { endedByLabRestart } from './lab-start.ts'
import { missingObject } from './missing-data.ts'
import { endedByKubelet, stoppedCleanly } from './pod-ending.ts'
import { setupFailure } from './pod-setup.ts'
import { diagnoseScheduling } from './scheduling.ts'
import { lacksNetwork } from './cluster.ts'
import { claimsOf } from './csi.ts'
import { recoveryOf } from './recovery.ts'
import { stalledPod } from './stalled.ts'
import { awaitsNewNode } from './conventions.ts'
import { isUnreadyByDesign } from './waiting.ts'

type Pod = Stored<'Pod'>

export function diagnosePod(pod: Pod, context: Context): RuleResult {
  const { snapshot } = context
  if (pod.status?.phase === 'Succeeded') return stoppedCleanly(pod, snapshot)
  if (pod.status?.phase === 'Failed') {
    const recovery = recoveryOf(pod, snapshot)
    if (pod.metadata.deletionTimestamp || recovery === 'finished') return undefined
    const ending =
      endedByKubelet(pod, snapshot) ?? endedByLabRestart(pod, snapshot) ?? diagnoseContainers(pod, snapshot)
    return ending && recovery ? { ...ending, isSymptom: false, warning: true } : ending
  }
  const nodeName = pod.spec?.nodeName
  const node = nodeName ? snapshot.get('Node', nodeName) : undefined
  // A network add-on runs on the host's network, on a node that is waiting for it.
  const mayRun = pod.spec?.hostNetwork && node && lacksNetwork(node)
  if (node && !mayRun && !condition(node, 'Ready', 'True'))
    return causedBy(context, [node], "The pod's node is not ready.")
  if (pod.metadata.deletionTimestamp) return undefined
  if (!nodeName && awaitsNewNode(pod, snapshot)) return undefined
  if (!nodeName) return missingDependency(pod, context) ?? diagnoseScheduling(pod, context) ?? stalledPod(pod, snapshot)
  if (snapshot.lacks('Node', nodeName)) {
    return {
      code: 'missing-reference',
      reason: 'Node not found',
      cause: prose`The pod is assigned to node ${code(nodeName)}, which does not exist.${suggestionText(nodeName, namesOf(snapshot, 'Node'))}`,
      suspects: [podField(pod, 'spec.nodeName', snapshot)],
      evidence: evidence('spec.nodeName', nodeName),
      next: listStep('nodes', '', 'List the nodes'),
    }
  }
  // Containers that have lost their sandbox only wait for a new one.
  const hasLostSandbox = pod.status?.phase === 'Running' && condition(pod, 'PodReadyToStartContainers', 'False')
  return (
    missingDependency(pod, context) ??
    (hasLostSandbox ? (setupFailure(pod, snapshot) ?? stalledPod(pod, snapshot)) : undefined) ??
    diagnoseContainers(pod, snapshot) ??
    setupFailure(pod, snapshot) ??
    notReady(pod, context) ??
    stuckResize(pod) ??
    stalledPod(pod, snapshot)
  )
}

function missingDependency(pod: Pod, context: Context): RuleResult {
  if (pod.status?.phase !== 'Pending') return undefined
  const { snapshot } = context
  const { namespace } = pod.metadata
  const required = dependenciesOf(pod).filter(({ optional }) => !optional)
  const missing = required.find(({ kind, name }) => snapshot.lacks(kind, name, namespace))
  if (!missing) {
    // A volume that is not expanded yet can still be mounted.
    const claims = claimsOf(pod, snapshot).filter((claim) => context.diagnose(claim)?.code !== 'resize')
    return (
      causedBy(context, claims, prose`${titleOf(pod)} is waiting for a volume.`) ??
      bypassedScheduler(pod, claims, snapshot)
    )
  }
  const { kind, name } = missing
  const [event] = snapshot.events(pod, /^Failed/)
  return {
    code: 'missing-reference',
    reason: `${kind === 'PersistentVolumeClaim' ? 'Claim' : kind} not found`,
    evidence: event ? eventEvidence(event) : evidence('Pod spec', `${kind} ${name}`),
    ...missingObject(pod, kind, name, snapshot),
  }
}

function notReady(pod: Pod, { snapshot }: Context): RuleResult {
  const ready = condition(pod, 'Ready', 'False')
  if (!ready || isUnreadyByDesign(pod, snapshot)) return undefined
  const { name, namespace = '', ownerReferences } = pod.metadata
  const common = {
    warning: true,
    evidence: conditionEvidence(ready),
    next: kubectl('describe', pod, "Check the pod's containers and conditions"),
  }
  const gate = pod.spec?.readinessGates?.find(({ conditionType }) => !condition(pod, conditionType, 'True'))
  if (gate && ready.reason === 'ReadinessGatesNotReady')
    return {
      ...common,
      code: 'not-ready',
      reason: ready.reason,
      cause: prose`The pod is not ready, because no controller has set its readiness gate ${code(gate.conditionType)} to ${code('True')}.`,
      suspects: [podField(pod, 'spec.readinessGates', snapshot, gate.conditionType)],
    }
  const done = pod.status?.containerStatuses?.find(
    ({ state }) => snapshot.secondsSince(state?.terminated?.finishedAt) > 10,
  )
  if (done) {
    const result = ownerReferences?.[0]?.kind === 'Job' ? 'the Job cannot complete' : 'the pod is not ready'
    return {
      ...common,
      code: 'not-ready',
      reason: 'NotReady',
      isSymptom: true,
      cause: prose`Container ${code(done.name)} has finished while another container is still running, so ${result}.`,
    }
  }
  const init = pod.status?.initContainerStatuses?.findLast(
    ({ state, ready }) => !ready && snapshot.secondsSince(state?.running?.startedAt) > 60,
  )
  if (!init) return undefined
  const { command, args, restartPolicy } = pod.spec?.initContainers?.find((each) => each.name === init.name) ?? {}
  // An image's own command is usually a server.
  const sidecar =
    (command ?? args ?? restartPolicy)
      ? ''
      : prose` To run beside them as a sidecar, it needs ${code('restartPolicy: Always')}.`
  return {
    ...common,
    code: 'not-ready',
    reason: 'Init container running',
    isSymptom: true,
    cause: prose`Init container ${code(init.name)} has been running for over a minute, and the other containers cannot start until it finishes.${sidecar}`,
    log: { namespace, pod: name, container: init.name, previous: false, restarts: init.restartCount },
    next: {
      purpose: "Read the init container's log to see what it is waiting for",
      command: buildCommand('kubectl logs', [name], { '-n': namespace, '-c': init.name }),
    },
  }
}

function stuckResize(pod: Pod): RuleResult {
  const pending = condition(pod, 'PodResizePending', 'True')
  const resize = pending ?? condition(pod, 'PodResizeInProgress', 'True')
  if (!resize?.reason) return undefined
  const resized = (pod.spec?.containers ?? []).findIndex(({ name, resources = {} }) => {
    const actual = pod.status?.containerStatuses?.find((status) => status.name === name)?.resources
    return !jsonEqual(resources, actual ?? {})
  })
  return {
    code: 'resize',
    reason: `Resize${resize.reason}`,
    warning: true,
    cause:
      `The pod keeps its old requests and limits, because ` +
      `${pending ? 'its node does not have enough resources for the resize' : 'the kubelet cannot apply the new limits'}.`,
    suspects: resized < 0 ? undefined : [fieldOf(pod, ['spec', 'containers', resized, 'resources'])],
    evidence: conditionEvidence(resize),
    next: kubectl('get', pod, "Compare the resources in the pod's `spec` and `status`", { '-o': 'yaml' }),
  }
}
