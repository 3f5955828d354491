/** Explains the steps that a connection skipped: a Service's port mapping, DNS, or the Service's choice of a pod. */
import type { ConnectionFailure, HttpFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { joined, prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, kubectl, type RuleResult } from '../diagnosis.ts'
import { listenerGap, listenerText } from '../judges/connection.ts'
import { present } from '../present.ts'
import type { Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { editStep, nameOf, titleOf } from '../wording.ts'
import { callerSetting, type JudgedCall, type PodCall } from './call.ts'

type Connection = PodCall<ConnectionFailure>

/** Returns the sentences that follow a call's own cause, each with a space before it. */
export function detourText({ snapshot, who, caller }: JudgedCall, failure: ConnectionFailure | HttpFailure): Prose {
  const { dialed, isPinned } = failure
  // A call that a proxy or a TLS server has judged has reached its server.
  const hasArrived = failure.type === 'http' && (failure.proxied ?? failure.handshake) !== undefined
  const { isNodePort, hostsEntry } = hasArrived ? {} : failure
  const service = isPinned || isNodePort ? snapshot.serviceAt(dialed.address, dialed.port) : undefined
  const title = service && titleOf(service)
  const sentences = present(
    title && isNodePort && prose`The call arrived at node port ${code(dialed.port)} of ${title}.`,
    title &&
      isPinned &&
      prose`${title} has ${code('sessionAffinity')}, so every call from ${who} goes to the same pod.`,
    // Every machine of a lab finds the others in this file.
    hostsEntry &&
      caller.type === 'pod' &&
      prose`The address of ${code(hostsEntry)} came from ${code('/etc/hosts')}, not from DNS.`,
  )
  return joined(['', ...sentences], ' ')
}

/** Explains a call to a headless Service's `port`, where the pod listens on its `targetPort`. */
export function unmappedPort(call: Connection, target: Stored<'Pod'>): RuleResult {
  const { failure, snapshot, who } = call
  const { namedBy, dialed, protocol, listening = [] } = failure
  const service = namedBy && snapshot.get('Service', namedBy.name, namedBy.namespace)
  if (service?.spec?.clusterIP !== 'None') return undefined
  const { port, targetPort = port } = service.spec.ports?.find((each) => each.port === dialed.port) ?? {}
  const gap = listenerGap(listening, { ...dialed, protocol })
  if (port === undefined || targetPort === port || gap?.type !== 'other-ports') return undefined
  const setting = callerSetting(call, `:${port}`, port, service.metadata.name)
  const open = gap.ports.find((each) => each === targetPort) ?? gap.ports[0]
  const advice = prose`Call port ${code(open)} instead, or create the Service again with a cluster IP`
  return {
    origin: service,
    code: 'wrong-port',
    reason: 'Wrong port',
    cause: prose`${titleOf(service)} is headless, so its port ${code(port)} is not translated to its target port ${code(targetPort)}. ${capitalized(who)} calls port ${code(port)} of a pod directly, but ${nameOf(target, snapshot)} listens on ${code(gap.ports.join(', '))}.`,
    suspects: present(setting, fieldOf(service, 'spec.clusterIP')),
    path: [service],
    evidence: evidence('DNS answer', dialed.address),
    next: setting ? editStep(setting, service, snapshot, advice) : kubectl('get', service, advice, { '-o': 'yaml' }),
  }
}

/** Explains a port forward that its pod refuses. The kubelet connects to localhost inside that pod. */
export function refusedForward({ failure }: Connection, target: Stored<'Pod'>): RuleResult {
  const { destination, protocol, listening = [] } = failure
  const gap = listenerGap(listening, { ...destination, protocol })
  if (!gap) return undefined
  const pod = prose`pod ${code(target.metadata.name)}`
  return {
    origin: target,
    code: ({ 'other-ports': 'wrong-port', 'other-address': 'wrong-address', 'no-ports': 'refused' } as const)[gap.type],
    reason: 'Port forward refused',
    cause: prose`The port forward goes to ${listenerText(gap, pod, destination.port, code)}. A port forward always goes to a single pod, even if you name a Service or a Deployment.`,
    evidence: [],
    next: kubectl('describe', target, "Compare the forwarded port with the pod's ports"),
  }
}
