import type { ProbeFailure } from '../../../../preload/contract/object-failure.ts'
import type { Probe } from '../../../api/generated/types.ts'
import { isLoopback } from '../../../api/machinery/ip.ts'
import { containersOf } from '../../../api/machinery/pod.ts'
import { leavesOf, type FieldPath } from '../../objects/field-path.ts'
import { counted } from '../../../text/number.ts'
import { code, evidence, kubectl, type Finding } from '../diagnosis.ts'
import { listenerGap } from '../judges/connection.ts'
import { alternativesText, fixStep } from './advice.ts'
import { inputsOf, mountedFiles, nearPath, occurrences, pathsIn, placeOf } from './container-inputs.ts'
import { containerField, type ContainerSubject, type Explanation } from './container-subject.ts'
import { failureEvidence, probeOutputIn } from './failure-messages.ts'
import { failureOf } from './failures.ts'
import { lastErrorText } from './last-error.ts'
import { isStarting, probeSeconds } from './waiting.ts'
import { stalledSeconds } from './stalled.ts'
import { probeCallKey } from '../../../api/machinery/call-keys.ts'
import { joined, prose, type Prose } from '../../../text/marked-text.ts'
import { causedByRefusal } from './refused-calls.ts'
import { isPlainMiss } from '../judges/refusal/judge.ts'
import { present } from '../present.ts'

type ProbeType = 'startup' | 'readiness' | 'liveness'

interface Probed extends ContainerSubject {
  readonly probe: Probe
  readonly failure: ProbeFailure
  /** The path of the probe's handler in the container. */
  readonly handler: FieldPath
  /** Undefined for an exec probe, and for a name that no port has. */
  readonly port: number | undefined
}

const titles = { startup: 'Startup', readiness: 'Readiness', liveness: 'Liveness' } as const
const handlers = ['httpGet', 'tcpSocket', 'grpc', 'exec'] as const
const portOf = ({ httpGet, tcpSocket, grpc }: Probe): number | string | undefined =>
  (httpGet ?? tcpSocket ?? grpc)?.port

/** Returns the field with the probe's port number. For a named port, that is in `ports`. */
function portField(probed: Probed): FieldPath {
  const index = probed.spec.ports?.findIndex(({ name }) => name === portOf(probed.probe)) ?? -1
  return index < 0 ? [...probed.handler, 'port'] : ['ports', index, 'containerPort']
}

/**
 * Lists the container's open ports. Containers share their sockets, so a port counts only if no other container
 * mentions it.
 */
function ownPorts({ object, spec, failure }: Probed): number[] {
  const others = containersOf(object).filter((each) => each !== spec)
  const mentioned = leavesOf(others).flatMap(({ value }) => String(value).match(/\d+/g) ?? [])
  const ports = (failure.listening ?? []).filter(({ address }) => !isLoopback(address)).map(({ port }) => port)
  return [...new Set(ports)].filter((port) => !mentioned.includes(String(port)))
}

function wrongPort(probed: Probed): Explanation | undefined {
  const { port, probe, failure } = probed
  if (port === undefined || (probe.httpGet ?? probe.tcpSocket)?.host) return undefined
  const inputs = inputsOf(probed)
  const suspect = containerField(probed, portField(probed))
  const sockets = (failure.listening ?? []).map((socket) => ({ ...socket, protocol: 'tcp' }))
  const gap = listenerGap(sockets, { protocol: 'tcp', address: probed.object.status?.podIP ?? '', port })
  if (!gap) return undefined
  if (gap.type === 'other-address') {
    if (!isLoopback(gap.address)) return undefined
    const [binding] = [gap.address, 'localhost'].flatMap((word) => occurrences(word, inputs))
    return {
      why: prose`The container listens on port ${code(port)} only at ${code(gap.address)}, but the kubelet connects to the pod's IP address.`,
      suspects: binding ? [binding.input.suspect(binding.line), suspect] : [suspect],
      fix: 'Make the program listen on all addresses, or use an `exec` probe',
    }
  }
  const ports = ownPorts(probed)
  const [setting] = ports.flatMap((each) => occurrences(String(each), inputs))
  const hasOthers = (probed.object.spec?.containers.length ?? 0) > 1
  const isDeclared = probed.spec.ports?.some(({ containerPort }) => ports.includes(containerPort))
  if (ports.length === 0 || (hasOthers && !setting && !isDeclared)) return undefined
  const mismatch = prose`The probe uses port ${code(port)}, but the container listens on ${joined(ports.map(code), ' and ')}`
  const [unread] = occurrences(String(port), mountedFiles(probed))
  const fix = 'Make the probe and the program use the same port'
  if (setting)
    return {
      why: prose`${mismatch}, which is set in ${placeOf(setting)}.`,
      suspects: [suspect, setting.input.suspect(setting.line)],
      fix,
    }
  if (!unread) return { why: prose`${mismatch}.`, suspects: [suspect], fix }
  const { place, path, mount } = unread.input
  return {
    why: prose`${mismatch}. Port ${code(port)} appears in ${place}, which is mounted at ${code(path)}. The program might not be reading that file.`,
    suspects: [suspect, containerField(probed, ['volumeMounts', mount, 'mountPath'])],
    fix: 'Mount the file where the program reads it, or correct the port',
  }
}

/** Finds a path in the probe that the container's inputs lack, while they have a similar path. */
function misspelledPath(probed: Probed): Explanation | undefined {
  const { httpGet, exec } = probed.probe
  const words: [string, FieldPath][] = httpGet
    ? [[httpGet.path ?? '', ['path']]]
    : (exec?.command ?? []).map((word, index) => [word, ['command', index]])
  const inputs = inputsOf(probed)
  for (const [word, field] of words)
    for (const path of pathsIn(word)) {
      const near = occurrences(path, inputs).length === 0 && nearPath(path, inputs)
      if (!near) continue
      return {
        why: prose`The probe uses ${code(path)}, but ${placeOf(near)} has ${code(near.path)}.`,
        suspects: [containerField(probed, [...probed.handler, ...field]), near.input.suspect(near.line)],
        fix: 'Use the same path in both places',
      }
    }
  return undefined
}

/** Finds a mistake in the probe that the failure proves. */
function provenMistake(probed: Probed): Explanation | undefined {
  const { probe, failure, spec, handler } = probed
  const explanation = (why: Prose, field: FieldPath, fix: string): Explanation => ({
    why,
    suspects: [containerField(probed, [...handler, ...field])],
    fix,
  })
  if (failure.reason === 'refused') return wrongPort(probed)
  if (failure.reason === 'not-tls')
    return explanation(
      'The probe uses HTTPS, but the server does not.',
      ['scheme'],
      "Set the probe's `scheme` to `HTTP`",
    )
  if (failure.reason === 'no-executable')
    return explanation(
      prose`The image has no executable ${code(probe.exec?.command?.[0])}.`,
      ['command', 0],
      "Correct the probe's command",
    )
  if (failure.reason === 'unknown-port') {
    const name = String(portOf(probe))
    const names = (spec.ports ?? []).flatMap((each) => each.name ?? [])
    return explanation(
      prose`The probe uses a port named ${code(name)}, but the container has no port with that name.${alternativesText(name, names, 'port name')}`,
      ['port'],
      "Correct the probe's port",
    )
  }
  if (failure.status !== 404) return undefined
  const why = prose`The probe requests ${code(probe.httpGet?.path)}, and the server answers with status 404.`
  const typo = misspelledPath(probed)
  return typo
    ? { ...typo, why: prose`${why} ${typo.why}` }
    : explanation(why, ['path'], 'Point the probe at a path that the server serves')
}

function symptomText(probed: Probed, type: ProbeType): Prose {
  const { failure, probe, port, spec } = probed
  if (failure.reason === 'refused') {
    const isDeadline = type === 'startup' || (type === 'liveness' && !spec.startupProbe)
    const allowed = probeSeconds(probe, probe.failureThreshold ?? 3)
    const deadline = isDeadline
      ? ` The probe gives the program at most ${counted(allowed, 'second')} to start listening.`
      : ''
    return prose`Nothing accepts the probe's connection on port ${code(port)}.${deadline}`
  }
  if (failure.reason === 'status')
    return prose`The probe requests ${code(probe.httpGet?.path)}, and the server answers with status ${failure.status}.`
  if (failure.reason === 'timeout')
    return prose`The probe gets no answer within the ${counted(probe.timeoutSeconds ?? 1, 'second')} that ${code('timeoutSeconds')} allows.`
  if (failure.reason !== 'exit-code') return ''
  return prose`The probe's command exits with an error.${lastErrorText(probeOutputIn(failureEvidence(probed, type)[0]?.text))}`
}

function targetText(probe: Probe): string {
  if (probe.httpGet) return `GET ${probe.httpGet.path} on port ${probe.httpGet.port}`
  return probe.exec?.command?.join(' ') ?? `port ${portOf(probe)}`
}

/** Reports a failing probe. `effect` is a sentence about what the failing probe does to the container. */
export function probeFinding(subject: ContainerSubject, type: ProbeType, effect: Prose): Finding {
  const { spec, object: pod, snapshot } = subject
  const probe = spec[`${type}Probe`] ?? {}
  const named = portOf(probe)
  const probed: Probed = {
    ...subject,
    probe,
    failure: failureOf(subject, type) ?? { reason: 'other' },
    handler: [`${type}Probe`, handlers.find((each) => probe[each]) ?? 'exec'],
    port: typeof named === 'string' ? spec.ports?.find(({ name }) => name === named)?.containerPort : named,
  }
  const proven = provenMistake(probed)
  const isAnswered = probed.failure.reason === 'status' || probed.failure.reason === 'exit-code'
  const explanation = proven ?? (isAnswered ? misspelledPath(probed) : undefined)
  const { refusal } = probed.failure
  // A path that the pod has nowhere may be the probe's own mistake.
  const mayBeOwn = refusal && isPlainMiss(refusal)
  const refused = refusal && !(mayBeOwn && (explanation ?? probe.httpGet)) && causedByRefusal(effect, refusal, subject)
  const sockets = probed.failure.listening?.map(({ address, port }) => `${address}:${port}`)
  return {
    code: 'probe',
    reason: `${titles[type]} probe failed`,
    cause: joined(present(effect, !proven && symptomText(probed, type), explanation?.why), ' '),
    suspects: explanation?.suspects,
    isSymptom: !proven,
    values: present(probed.failure.reason === 'status' ? probe.httpGet?.path : probed.port?.toString()),
    ...((probe.httpGet ?? probe.tcpSocket) &&
      probed.port && { callKey: probeCallKey(pod.metadata.uid, spec.name, type) }),
    evidence: [
      ...evidence(`${titles[type]} probe`, targetText(probe)),
      ...failureEvidence(subject, type),
      ...evidence('The pod listens on', sockets && named !== undefined ? sockets.join(', ') || 'no TCP port' : ''),
    ],
    next: explanation
      ? fixStep(explanation.suspects[0], explanation.fix, pod, snapshot)
      : kubectl('describe', pod, 'Compare the probe with what the container serves'),
    ...(refused && (mayBeOwn ? { cause: refused.cause, refusal: refused.refusal } : refused)),
  }
}

// This limit is stated in main/explain/diagnosis/thresholds.md.
const slowStartSeconds = 300

/**
 * Warns about a startup probe that looks wrong or has failed for a long time, since its own deadline may be hours away.
 */
function longStart(subject: ContainerSubject, probe: Probe, ranSeconds: number): Finding | undefined {
  const failingSeconds = ranSeconds - (probe.initialDelaySeconds ?? 0)
  if (failingSeconds < stalledSeconds || !failureOf(subject, 'startup')) return undefined
  const effect = prose`${subject.title} still fails its startup probe, which gives it ${probeSeconds(probe, probe.failureThreshold ?? 3)} seconds to start.`
  const finding = probeFinding(subject, 'startup', effect)
  return finding.suspects || failingSeconds >= slowStartSeconds ? { ...finding, warning: true } : undefined
}

/** Reports a running container that a probe keeps from being ready. */
export function unreadyContainer(subject: ContainerSubject): Finding | undefined {
  const { spec, status, title, snapshot } = subject
  if (!status.state?.running || status.ready) return undefined
  const type = status.started === false ? 'startup' : 'readiness'
  const probe = spec[`${type}Probe`]
  if (!probe) return undefined
  // Allows for probe failures while the container starts.
  const allowed = probeSeconds(probe, type === 'startup' ? (probe.failureThreshold ?? 3) : 1) + 2
  // A readiness probe first runs once the startup probe has passed, which can take all of its attempts.
  const startup = type === 'readiness' && !failureOf(subject, type) ? spec.startupProbe : undefined
  const held = startup ? probeSeconds(startup, startup.failureThreshold ?? 3) : 0
  const ranSeconds = snapshot.secondsSince(status.state.running.startedAt)
  if (ranSeconds < allowed + held) return type === 'startup' ? longStart(subject, probe, ranSeconds) : undefined
  const finding = probeFinding(
    subject,
    type,
    prose`${title} is running but fails its ${type} probe, so Services send no traffic to the pod.`,
  )
  const isSilent = !finding.suspects && failureOf(subject, type)?.reason === 'refused' && status.restartCount === 0
  return isSilent && isStarting(spec, status, snapshot) ? undefined : finding
}
