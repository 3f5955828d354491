import type { ConnectionFailure } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { isLoopback } from '../../../api/machinery/ip.ts'
import { causedBy, code, condition, evidence, type RuleResult } from '../diagnosis.ts'
import { listenerGap, outranksPolicy } from '../judges/connection.ts'
import { containersOf, partsOf, settingWith } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { explainSymptom } from '../symptoms.ts'
import { callerSetting, type PodCall } from './call.ts'
import { present } from '../present.ts'
import { editStep, logStep, nameOf, titleOf } from '../wording.ts'

type Pod = Stored<'Pod'>

/** A container may take this long to open its port. */
const startSeconds = 30

/** Why the target has no listener for a connection. Undefined if it has one, or that is not known. */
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
  const common = {
    origin: target,
    path: [...present(service), ...partsOf(target, snapshot)],
    evidence: [
      ...evidence(
        `Open ports of ${target.metadata.name}`,
        sockets.map((each) => `${each.address}:${each.port}`).join(', ') || 'none',
      ),
      ...evidence(
        `NetworkPolicies that also drop port ${port}`,
        obstacle.type === 'policy' ? obstacle.policies.join(', ') : '',
      ),
    ],
  }
  if (gap.type === 'other-address') {
    const setting = settingWith(target, [gap.address, 'localhost'], snapshot)
    return {
      ...common,
      code: 'wrong-address',
      reason: 'Wrong address',
      cause: `${server} listens on port ${code(port)} only at ${code(gap.address)}, which other pods cannot reach.`,
      suspects: setting && [setting],
      next: editStep(setting, target, snapshot, 'Make it listen on 0.0.0.0'),
    }
  }
  const ports = gap.type === 'other-ports' ? gap.ports : []
  const [nearest] = ports
  const isStarting = call.lastAt - Date.parse(target.status?.startTime ?? '') < startSeconds * 1_000
  // In its own pod, the port may belong to a container that is down, unless a setting just misses an open one.
  const isSlip = !isStarting && ends.suspect !== undefined && Math.abs((nearest ?? Infinity) - port) === 1
  if (nearest === undefined || (isLoopback(address) && !isSlip)) {
    if (isStarting && call.count > 1) return undefined
    const symptom = {
      ...common,
      code: 'refused' as const,
      reason: 'Connection refused',
      cause: isLoopback(address)
        ? `${who} calls port ${code(port)} in its own pod, where nothing listens.`
        : `${who} calls ${server} on port ${code(port)}, but that pod listens on no port.`,
      next: logStep(target, 'Read why it does not listen'),
    }
    return explainSymptom(symptom, [target], context)
  }
  const setting = settingWith(target, [`:${nearest}`, nearest], snapshot)
  // If the pod declares the port that was called, its program is the odd one out.
  const isDeclared =
    !ends.isNamed &&
    containersOf(target).some(({ container }) => container.ports?.some((each) => each.containerPort === port))
  const suspects = isDeclared ? present(setting, ends.suspect) : present(ends.suspect, setting)
  const sends = service ? `${titleOf(service)} sends traffic to` : `${who} calls`
  return {
    ...common,
    code: 'wrong-port',
    reason: service ? 'targetPort mismatch' : 'Wrong port',
    cause: `${sends} port ${code(port)}, but ${server} listens on ${code(ports.join(', '))}.`,
    suspects,
    next: editStep(suspects[0], target, snapshot, 'Make the two ports agree'),
  }
}

/** The field that chose the port. Undefined if the Service would now choose another port or pod. */
function serviceEnd(
  service: Stored<'Service'>,
  target: Pod,
  { dialed, destination }: ConnectionFailure,
  snapshot: Snapshot,
): { suspect: Suspect | undefined; isNamed?: boolean } | undefined {
  if (!service.spec?.selector) return { suspect: undefined }
  const ports = service.spec.ports ?? []
  const index = ports.findIndex(({ port, nodePort }) => port === dialed.port || nodePort === dialed.port)
  const wanted = ports[index]?.targetPort
  if (!snapshot.podsOf(service).includes(target)) return undefined
  if (wanted === destination.port) return { suspect: fieldOf(service, ['spec', 'ports', index, 'targetPort']) }
  for (const { container, path } of containersOf(target)) {
    const at = (container.ports ?? []).findIndex(
      ({ name, containerPort }) => name === wanted && containerPort === destination.port,
    )
    if (at >= 0) return { suspect: podField(target, [...path, 'ports', at, 'containerPort'], snapshot), isNamed: true }
  }
  return undefined
}
