import type { ConnectionFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { isLoopback } from '../../../api/machinery/ip.ts'
import { prose } from '../../../text/marked-text.ts'
import { causedBy, code, condition, evidence, type RuleResult } from '../diagnosis.ts'
import { listenerGap, outranksPolicy } from '../judges/connection.ts'
import { partsOf } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import {
  listensElsewhere,
  listensOnOtherPorts,
  socketEvidence,
  targetPortChoice,
  type PortChoice,
} from '../rules/wrong-listener.ts'
import { explainSymptom } from '../symptoms.ts'
import { callerSetting, type PodCall } from './call.ts'
import { present } from '../present.ts'
import { logStep, nameOf } from '../wording.ts'

type Pod = Stored<'Pod'>

/** A container may take this long to open its port. */
const startSeconds = 30

/** Explains why the target has no listener for a connection. Undefined if it has one, or that is not known. */
export function explainListener(
  call: PodCall<ConnectionFailure>,
  target: Pod,
  service: Stored<'Service'> | undefined,
): RuleResult {
  const { failure, snapshot, context, who } = call
  const { obstacle, destination } = failure
  const { address, port } = destination
  const sockets = (failure.listening ?? []).filter(({ protocol }) => protocol === failure.protocol)
  const gap = listenerGap(sockets, { ...destination, protocol: failure.protocol })
  if (!gap || (obstacle.type !== 'no-listener' && !outranksPolicy(gap))) return undefined
  if (target !== call.pod && !condition(target, 'Ready', 'True')) return causedBy(context, [target], '')
  const ends = service
    ? serviceEnd(service, target, failure, snapshot)
    : { suspect: callerSetting(call, `:${port}`, port) }
  if (!ends) return undefined
  const server = nameOf(target, snapshot)
  const arrival = { pod: target, port, sockets, service, snapshot }
  const policies = evidence(
    `NetworkPolicies that also drop port ${port}`,
    obstacle.type === 'policy' ? obstacle.policies.join(', ') : '',
  )
  // Without a Service, the caller chose the address and the port.
  const failsAnyCaller = service !== undefined
  if (gap.type === 'other-address') return { ...listensElsewhere(arrival, gap.address), failsAnyCaller }
  const ports = gap.type === 'other-ports' ? gap.ports : []
  const [nearest] = ports
  const isStarting = call.lastAt - Date.parse(target.status?.startTime ?? '') < startSeconds * 1_000
  // In its own pod, the port may belong to a container that is down, unless a setting just misses an open one.
  const isTypo = !isStarting && ends.suspect !== undefined && Math.abs((nearest ?? Infinity) - port) === 1
  if (nearest === undefined || (isLoopback(address) && !isTypo)) {
    if (isStarting && call.count > 1) return undefined
    const symptom = {
      origin: target,
      path: [...present(service), ...partsOf(target, snapshot)],
      evidence: [...socketEvidence(arrival), ...policies],
      code: 'refused' as const,
      reason: 'Connection refused',
      cause: isLoopback(address)
        ? prose`${capitalized(who)} calls port ${code(port)} in its own pod, but nothing listens on that port.`
        : prose`${capitalized(who)} calls ${server} on port ${code(port)}, but that pod does not listen on any port.`,
      next: logStep(target, "Read the pod's log to learn why it does not listen"),
    }
    return explainSymptom(symptom, [target], context)
  }
  const found = listensOnOtherPorts(arrival, ports, ends, who)
  return { ...found, failsAnyCaller, evidence: [...found.evidence, ...policies] }
}

/** Finds the field that chose the port. Undefined if the Service would now choose another port or pod. */
function serviceEnd(
  service: Stored<'Service'>,
  target: Pod,
  { dialed, destination }: ConnectionFailure,
  snapshot: Snapshot,
): PortChoice | undefined {
  if (!service.spec?.selector) return { suspect: undefined }
  const ports = service.spec.ports ?? []
  const index = ports.findIndex(({ port, nodePort }) => port === dialed.port || nodePort === dialed.port)
  return targetPortChoice(service, index, { pod: target, port: destination.port, snapshot })
}
