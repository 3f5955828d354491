/** What the kubelet decides about containers that run or have ended, in a story's words. */
import type { Container, Pod, PodSpec } from '../../../api/generated/types.ts'
import { sizeText } from '../../../api/client/loop/wording.ts'
import { matchingRestartRule, restartsAfterExit } from '../../../api/machinery/container-restart.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { ContainerStatus } from '../../cri.ts'
import type { PodDecision } from './events.ts'

function exitText({ name, resources }: Container, { exitCode, reason }: ContainerStatus): string {
  if (reason !== 'OOMKilled')
    return `container ${name} ${exitCode === 0 ? 'finished' : 'failed'} with exit code ${exitCode}`
  const limit = resources?.limits?.memory
  return `container ${name} used more ${limit ? `than its ${sizeText(limit)} memory limit` : 'memory than the node had left'} and the kernel killed it (OOMKilled)`
}

function policyText(spec: PodSpec, container: Container, { exitCode }: ContainerStatus): string {
  if (matchingRestartRule(container, exitCode)) return 'a restart rule matches'
  return `restartPolicy is ${container.restartPolicy ?? spec.restartPolicy ?? 'Always'}`
}

export const restarts = (pod: Pod, container: Container, last: ContainerStatus): PodDecision => ({
  type: 'acts',
  saw: `${exitText(container, last)}, and ${policyText(pod.spec!, container, last)}`,
  action: `restarts ${container.name} in the same pod`,
  isFault: true,
})

export const restartsForChange = ({ name }: Container, isResize: boolean): PodDecision => ({
  type: 'acts',
  saw: isResize
    ? `the resizePolicy of container ${name} is RestartContainer`
    : `container ${name} has another image in the spec`,
  action: 'replaces the container, and keeps the pod and its IP',
})

export const startsEphemeral = ({ name }: Container): PodDecision => ({
  type: 'acts',
  saw: `the pod has a new ephemeral container, ${name}`,
  action: `adds ${name} to the running pod, without a restart`,
  label: `has container ${name} too`,
})

export const defersResize = (problem: string): PodDecision => ({
  type: 'waits',
  saw: `the new size does not fit (${problem})`,
  label: 'keeps its old size',
  action: 'defers the resize, and the pod runs on at its old size',
})

export const backsOff = (container: Container, last: ContainerStatus, delayMs: number): PodDecision => ({
  type: 'waits',
  saw: `container ${container.name} has ended again, with exit code ${last.exitCode}`,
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
    saw: `${exitText(container, status)}, and ${policyText(spec!, container, status)}`,
    action: `does not restart the failed container ${container.name}`,
    isFault: true,
  }
}

export const staysFinished = ({ metadata, spec }: Pod): PodDecision => ({
  type: 'keeps',
  isMinor: true,
  saw: `Pod ${metadata.name} has finished without an error, and restartPolicy is ${spec!.containers[0]!.restartPolicy ?? spec!.restartPolicy}`,
  action: 'restarts no container',
})

export const waitsForInit = (pod: Pod, { name }: Container): PodDecision => ({
  type: 'waits',
  saw: `init container ${name} of Pod ${pod.metadata.name} has not succeeded yet`,
  action: `waits for ${name} before it starts the next container`,
})

export const startsAfterInit = ({ metadata }: Pod, initContainers: readonly Container[]): PodDecision => ({
  type: 'acts',
  saw: `the init ${initContainers.length > 1 ? 'containers' : 'container'} ${proseList(initContainers.map(({ name }) => name))} of Pod ${metadata.name} finished with exit code 0`,
  action: 'starts the main containers',
})

export const waitsForProbe = ({ name }: Container): PodDecision => ({
  type: 'waits',
  isMinor: true,
  saw: `container ${name} has a readiness probe that has not passed yet`,
  action: 'waits before it reports the pod as Ready',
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
    saw: `container ${container.name} has a startup probe, which gives it about ${initialDelaySeconds + failureThreshold * periodSeconds} s to start (failureThreshold ${failureThreshold} × periodSeconds ${periodSeconds}${delay})`,
    action: `holds off ${later ? `the ${later}` : 'reporting the pod as Ready'} until the startup probe passes`,
  }
}

export function hasStarted(container: Container, afterMs: number): PodDecision {
  const later = laterProbes(container)
  return {
    type: 'acts',
    isMinor: true,
    saw: `the startup probe of container ${container.name} passes after ${Math.round(afterMs / 1000)} s`,
    action: later ? `begins the ${later}` : 'counts the container as started',
  }
}
