/** What the kubelet decides about containers that run or have ended, in a story's words. */
import type { Container, Pod, PodSpec } from '../../../api/generated/types.ts'
import { sizeText } from '../../../api/client/loop/wording.ts'
import { matchingRestartRule, restartsAfterExit } from '../../../api/machinery/container-restart.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { ContainerStatus } from '../../cri.ts'
import type { DecisionValues } from '../../../../preload/contract/topics/decision-values.ts'
import { code, literal, prose, quotation, type Prose } from '../../../text/marked-text.ts'
import type { PodDecision } from './events.ts'

function exitText({ name, resources }: Container, { exitCode, reason }: ContainerStatus): Prose {
  if (reason !== 'OOMKilled')
    return prose`container ${code(name)} ${exitCode === 0 ? 'finished' : 'failed'} with exit code ${exitCode}`
  const limit = resources?.limits?.memory
  return prose`container ${code(name)} used more ${limit ? `than its ${sizeText(limit)} memory limit` : 'memory than the node had left'} and the kernel killed it (OOMKilled)`
}

function policyText(spec: PodSpec, container: Container, { exitCode }: ContainerStatus): Prose {
  if (matchingRestartRule(container, exitCode)) return 'a restart rule matches'
  return prose`its ${code('restartPolicy')} is ${container.restartPolicy ?? spec.restartPolicy ?? 'Always'}`
}

function exitValues(
  spec: PodSpec,
  container: Container,
  status: ContainerStatus,
  isRestarted: boolean,
): DecisionValues {
  const policy = container.restartPolicy ?? spec.restartPolicy ?? 'Always'
  return {
    type: 'container-exited',
    container: container.name,
    exitCode: status.exitCode,
    isOomKilled: status.reason === 'OOMKilled',
    memoryLimit: container.resources?.limits?.memory,
    restartPolicy: matchingRestartRule(container, status.exitCode) ? undefined : policy,
    isRestarted,
  }
}

export const restarts = (pod: Pod, container: Container, last: ContainerStatus): PodDecision => ({
  type: 'acts',
  saw: prose`${exitText(container, last)}, and ${policyText(pod.spec!, container, last)}`,
  action: prose`restarts container ${code(container.name)} in the same pod`,
  values: exitValues(pod.spec!, container, last, true),
  isFault: true,
})

export const restartsForChange = ({ name }: Container, isResize: boolean): PodDecision => ({
  type: 'acts',
  saw: isResize
    ? prose`the ${code('resizePolicy')} of container ${code(name)} is RestartContainer`
    : prose`the spec now names a different image for container ${code(name)}`,
  action: 'replaces the container, and keeps the pod and its IP address',
})

export const startsEphemeral = ({ name }: Container): PodDecision => ({
  type: 'acts',
  saw: prose`the pod has the new ephemeral container ${code(name)}`,
  action: prose`adds ${code(name)} to the running pod, without a restart`,
  label: `has container ${name} too`,
})

export const defersResize = (problem: string): PodDecision => ({
  type: 'waits',
  saw: prose`the pod’s new size does not fit on the node. ${quotation(literal(problem))}`,
  isCompound: true,
  label: 'keeps its old size',
  action: 'defers the resize, and keeps the pod running at its old size',
})

export const backsOff = (container: Container, last: ContainerStatus, delayMs: number): PodDecision => ({
  type: 'waits',
  saw: prose`container ${code(container.name)} has exited again with exit code ${last.exitCode}`,
  action: `waits ${Math.round(delayMs / 1000)} s before the next restart (CrashLoopBackOff)`,
  isFault: true,
})

/** For a container that has failed. Undefined if it is restarted. */
export function staysStopped({ spec }: Pod, status: ContainerStatus): PodDecision | undefined {
  const container = [...spec!.containers, ...(spec!.initContainers ?? [])].find(
    ({ name }) => name === status.config.name,
  )
  if (!container || restartsAfterExit(container, spec!, status.exitCode)) return undefined
  return {
    type: 'gives-up',
    saw: prose`${exitText(container, status)}, and ${policyText(spec!, container, status)}`,
    action: prose`does not restart the failed container ${code(container.name)}`,
    values: exitValues(spec!, container, status, false),
    isFault: true,
  }
}

export const staysFinished = ({ metadata, spec }: Pod): PodDecision => ({
  type: 'keeps',
  isMinor: true,
  saw: prose`Pod ${code(metadata.name)} has finished without an error, and its ${code('restartPolicy')} is ${spec!.containers[0]!.restartPolicy ?? spec!.restartPolicy}`,
  action: 'does not restart its containers',
})

export const waitsForInit = (pod: Pod, { name }: Container): PodDecision => ({
  type: 'waits',
  saw: prose`init container ${code(name)} of Pod ${code(pod.metadata.name)} has not succeeded yet`,
  action: prose`waits for ${code(name)} before it starts the next container`,
})

export const startsAfterInit = ({ metadata }: Pod, initContainers: readonly Container[]): PodDecision => ({
  type: 'acts',
  saw: prose`the init ${initContainers.length > 1 ? 'containers' : 'container'} ${proseList(initContainers.map(({ name }) => code(name)))} of Pod ${code(metadata.name)} finished with exit code 0`,
  action: 'starts the main containers',
})

export const waitsForProbe = ({ name }: Container): PodDecision => ({
  type: 'waits',
  isMinor: true,
  saw: prose`container ${code(name)} has a readiness probe that has not passed yet`,
  action: 'waits before it reports the pod as Ready',
  values: { type: 'readiness-pending', container: name },
})

const laterProbes = ({ livenessProbe, readinessProbe }: Container): string | undefined =>
  livenessProbe && readinessProbe
    ? 'liveness and readiness probes'
    : ((livenessProbe && 'liveness probe') ?? (readinessProbe && 'readiness probe'))

export function waitsForStartup(container: Container): PodDecision | undefined {
  if (!container.startupProbe) return undefined
  const { failureThreshold = 3, periodSeconds = 10, initialDelaySeconds = 0 } = container.startupProbe
  const later = laterProbes(container)
  const delay = initialDelaySeconds > 0 ? `, after ${initialDelaySeconds} s` : ''
  return {
    type: 'waits',
    isMinor: true,
    saw: prose`container ${code(container.name)} has a startup probe, which gives it about ${initialDelaySeconds + failureThreshold * periodSeconds} s to start (${code('failureThreshold')} ${failureThreshold} × ${code('periodSeconds')} ${periodSeconds}${delay})`,
    action: `does not ${later ? `run the ${later}` : 'report the pod as Ready'} until the startup probe passes`,
  }
}

export function hasStarted(container: Container, afterMs: number): PodDecision {
  const later = laterProbes(container)
  return {
    type: 'acts',
    isMinor: true,
    saw: prose`the startup probe of container ${code(container.name)} passes after ${Math.round(afterMs / 1000)} s`,
    action: later ? `begins the ${later}` : 'counts the container as started',
  }
}
