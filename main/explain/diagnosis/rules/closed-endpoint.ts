/** A Service's ready pods that refuse connections. Their sockets show that, also if nothing calls them. */
import { closedEndpointsMax, type ClosedEndpoint, type FailingCall } from '../../../../preload/contract/evidence.ts'
import type { ServicePort } from '../../../api/generated/types.ts'
import { isHeadless } from '../../../api/kinds/discovery/service-endpoints.ts'
import { targetPortOf } from '../../../api/machinery/pod.ts'
import { prose } from '../../../text/marked-text.ts'
import { groupBy } from '../../objects/group-by.ts'
import { perObject } from '../../objects/memo.ts'
import { referenceTo } from '../../objects/object.ts'
import { imageOf, sharedLabel } from '../calls/backends.ts'
import { podNamed } from '../calls/call.ts'
import { keepsFailing } from '../calls/calls.ts'
import { code, condition, type Context, type RuleResult } from '../diagnosis.ts'
import { listenerGap, listenerText } from '../judges/connection.ts'
import { partsOf } from '../pod-settings.ts'
import { runsPlaceholder } from '../placeholders.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { workloadOf } from '../suspects.ts'
import { logStep, nameOf, titleOf } from '../wording.ts'
import { listensElsewhere, listensOnOtherPorts, socketEvidence, targetPortChoice } from './wrong-listener.ts'

type Pod = Stored<'Pod'>
type Service = Stored<'Service'>

/** A pod without a readiness probe is ready while its program starts. */
const startsMs = 45_000

const gapCodes = { 'other-ports': 'wrong-port', 'other-address': 'wrong-address', 'no-ports': 'refused' } as const

const byService = perObject((all: readonly ClosedEndpoint[]) =>
  groupBy(all, ({ pod, service }) => [`${pod.namespace}/${service}`]),
)

function closedEndpointsOf({ metadata }: Service, snapshot: Snapshot): readonly ClosedEndpoint[] {
  const all = snapshot.sources.evidence()?.closedEndpoints
  return (all && byService(all).get(`${metadata.namespace}/${metadata.name}`)) ?? []
}

const callsTo = ({ address }: ClosedEndpoint, snapshot: Snapshot): FailingCall[] =>
  (snapshot.sources.evidence()?.calls ?? []).filter(
    ({ failure }) => 'destination' in failure && failure.destination.address === address,
  )

/** Lists the pods whose sockets the lab has compared with the Service's ports. */
const observedPods = (service: Service, snapshot: Snapshot): Pod[] =>
  snapshot
    .podsOf(service)
    .filter((pod) => condition(pod, 'Ready', 'True') && !pod.metadata.deletionTimestamp && !pod.spec?.hostNetwork)

/** Checks whether the lab has seen that every ready pod listens on a port's target. */
export function isServed(service: Service, { targetPort, protocol = 'TCP' }: ServicePort, snapshot: Snapshot): boolean {
  const all = snapshot.sources.evidence()?.closedEndpoints
  if (!all || all.length >= closedEndpointsMax || protocol !== 'TCP' || typeof targetPort !== 'number') return false
  const pods = observedPods(service, snapshot)
  const isClosed = closedEndpointsOf(service, snapshot).some(({ port }) => port === targetPort)
  return pods.length > 0 && !isClosed && !pods.some((pod) => runsPlaceholder(pod, snapshot))
}

/**
 * Reports a Service that refuses every connection, because its pods listen elsewhere. A closed port beside one that
 * works may be unused, and the clients of a headless Service choose their own port, so neither counts.
 */
export function diagnoseClosedPort(service: Service, isUndeclared: boolean, context: Context): RuleResult {
  const { snapshot } = context
  const closed = closedEndpointsOf(service, snapshot).filter(({ openIn }) => openIn === undefined)
  if (closed.length === 0 || isHeadless(service)) return undefined
  const pod = observedPods(service, snapshot).find(({ metadata }) =>
    closed.some((each) => each.pod.name === metadata.name),
  )
  if (!pod || runsPlaceholder(pod, snapshot)) return undefined
  const byPort = (service.spec?.ports ?? []).map(({ port, targetPort = port, protocol = 'TCP' }) =>
    closed.find((each) => each.pod.name === pod.metadata.name && each.port === targetPortOf(pod, targetPort, protocol)),
  )
  const [first] = byPort
  if (!first || byPort.includes(undefined)) return undefined
  const calls = callsTo(first, snapshot)
  const isStarting = snapshot.now() - first.since < startsMs && !isUndeclared && calls.length === 0
  const gap = listenerGap(first.listening, { protocol: 'tcp', address: first.address, port: first.port })
  if (isStarting || !gap || gap.type === 'no-ports') return undefined
  const sockets = first.listening.filter(({ protocol }) => protocol === 'tcp')
  const arrival = { pod, port: first.port, sockets, service, snapshot }
  const choice = targetPortChoice(service, 0, arrival)
  if (!choice) return undefined
  const own =
    gap.type === 'other-address'
      ? listensElsewhere(arrival, gap.address)
      : listensOnOtherPorts(arrival, gap.ports, choice)
  // A call that keeps failing also shows when the Service last worked, and so which change broke it.
  const called = calls
    .flatMap((call) => (keepsFailing(call, snapshot) && context.explainCall(call)) || [])
    .find(({ code: found, warning }) => found === own.code && !warning)
  return called ?? { ...own, origin: service, effect: prose`${titleOf(service)} refuses every connection.` }
}

/** Reports one pod that refuses connections, while another workload's pod serves the same port. */
export function diagnoseClosedEndpoint(service: Service, context: Context): RuleResult {
  const { snapshot } = context
  const own = closedEndpointsOf(service, snapshot)
  // A failing call's own finding says more.
  if (own.some((closed) => callsTo(closed, snapshot).some((call) => keepsFailing(call, snapshot)))) return undefined
  for (const closed of own) {
    const found = explain(closed, service, context)
    if (found) return found
  }
  return undefined
}

function explain(closed: ClosedEndpoint, service: Service, { snapshot, diagnose }: Context): RuleResult {
  const { address, port, listening, since, openIn = '' } = closed
  const [pod, open] = [podNamed(snapshot, closed.pod), snapshot.get('Pod', openIn, closed.pod.namespace)]
  if (!pod || pod.metadata.deletionTimestamp || !condition(pod, 'Ready', 'True')) return undefined
  const workload = workloadOf(pod, snapshot)
  // A port that no other workload serves may be unused, and the clients of a headless Service choose their pod.
  if (!open || workloadOf(open, snapshot) === workload || isHeadless(service)) return undefined
  const hasPlaceholder = (each: Pod): boolean =>
    runsPlaceholder(each, snapshot) || runsPlaceholder(each, snapshot, each.spec?.initContainers)
  if ([pod, open].some(hasPlaceholder) || snapshot.now() - since < startsMs) return undefined
  const isTarget = service.spec?.ports?.some(({ targetPort }) => typeof targetPort === 'string' || targetPort === port)
  const gap = listenerGap(listening, { protocol: 'tcp', address, port })
  if (!gap || !isTarget || !snapshot.podsOf(service).includes(pod) || diagnose(pod)) return undefined
  const where = listenerText(gap, nameOf(pod, snapshot), port, code)
  const common = {
    warning: true,
    checked: [prose`pod ${code(openIn)} listens on port ${code(port)}`],
    evidence: socketEvidence({ pod, sockets: listening }),
  }
  if (imageOf(open) !== imageOf(pod))
    return { ...sharedLabel(service, pod, open, prose`Some connections go to ${where}.`, snapshot), ...common }
  return {
    ...common,
    code: gapCodes[gap.type],
    reason: 'Connection refused',
    cause: prose`${titleOf(service)} sends connections to ${where}.`,
    suspects: [{ target: referenceTo(workload) }],
    path: partsOf(pod, snapshot),
    next: logStep(pod, "Read the pod's log to see why it does not listen there"),
  }
}
