/** A pod that listens, but on another port or address than connections arrive at. A call or its sockets can show that. */
import type { Socket } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, type Diagnosis, type Evidence } from '../diagnosis.ts'
import { containersOf, partsOf, settingWith } from '../pod-settings.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { editStep, nameOf, titleOf } from '../wording.ts'

type Pod = Stored<'Pod'>

/** The field that chose the port. `isNamed` if it is the container port that a named targetPort refers to. */
export interface PortChoice {
  readonly suspect: Suspect | undefined
  readonly isNamed?: boolean
}

export interface Arrival {
  readonly pod: Pod
  readonly port: number
  readonly sockets: readonly Socket[]
  readonly service: Stored<'Service'> | undefined
  readonly snapshot: Snapshot
}

export const socketEvidence = ({ pod, sockets }: Pick<Arrival, 'pod' | 'sockets'>): Evidence[] =>
  evidence(
    `Open ports of ${pod.metadata.name}`,
    sockets.map((each) => `${each.address}:${each.port}`).join(', ') || 'none',
  )

/** Finds the field by which a Service's port leads to `port` of a pod. Undefined if it now leads elsewhere. */
export function targetPortChoice(
  service: Stored<'Service'>,
  index: number,
  { pod, port, snapshot }: Pick<Arrival, 'pod' | 'port' | 'snapshot'>,
): PortChoice | undefined {
  const wanted = service.spec?.ports?.[index]?.targetPort
  if (!snapshot.podsOf(service).includes(pod)) return undefined
  if (wanted === port) return { suspect: fieldOf(service, ['spec', 'ports', index, 'targetPort']) }
  for (const { container, path } of containersOf(pod)) {
    const at = (container.ports ?? []).findIndex(({ name, containerPort }) => name === wanted && containerPort === port)
    if (at >= 0) return { suspect: podField(pod, [...path, 'ports', at, 'containerPort'], snapshot), isNamed: true }
  }
  return undefined
}

export function listensElsewhere(arrival: Arrival, address: string): Diagnosis {
  const { pod, port, service, snapshot } = arrival
  const setting = settingWith(pod, [address, 'localhost'], snapshot)
  return {
    origin: pod,
    path: [...present(service), ...partsOf(pod, snapshot)],
    evidence: socketEvidence(arrival),
    code: 'wrong-address',
    reason: 'Wrong address',
    cause: prose`${nameOf(pod, snapshot)} listens on port ${code(port)} only at ${code(address)}, which other pods cannot reach.`,
    suspects: setting && [setting],
    next: editStep(setting, pod, snapshot, 'Make the program listen on `0.0.0.0`'),
  }
}

/**
 * Reports a connection to the wrong port. `ports` are the open ones, the most similar first. Without a Service,
 * `caller` chose the port.
 */
export function listensOnOtherPorts(
  arrival: Arrival,
  ports: readonly number[],
  choice: PortChoice,
  caller: Prose = '',
): Diagnosis {
  const { pod, port, service, snapshot } = arrival
  const setting = settingWith(pod, [`:${ports[0]}`, ports[0]!], snapshot)
  // If the pod declares the port that was called, its program is the odd one out.
  const isDeclared =
    !choice.isNamed &&
    containersOf(pod).some(({ container }) => container.ports?.some((each) => each.containerPort === port))
  const suspects = isDeclared ? present(setting, choice.suspect) : present(choice.suspect, setting)
  const sends = service ? prose`${titleOf(service)} sends traffic to` : prose`${capitalized(caller)} calls`
  const isChoiceWrong = suspects[0] !== undefined && suspects[0] === choice.suspect
  const wanted = isChoiceWrong && service && ports.length === 1 ? String(ports[0]) : undefined
  const field = choice.isNamed ? 'containerPort' : 'targetPort'
  return {
    origin: pod,
    path: [...present(service), ...partsOf(pod, snapshot)],
    evidence: socketEvidence(arrival),
    code: 'wrong-port',
    values: [String(port)],
    reason: service ? 'targetPort mismatch' : 'Wrong port',
    cause: prose`${sends} port ${code(port)}, but ${titleOf(workloadOf(pod, snapshot))} listens on ${ports.length === 1 ? 'port' : 'ports'} ${proseList(ports.map(code), Infinity)}.`,
    suspects,
    wanted,
    next: editStep(
      suspects[0],
      pod,
      snapshot,
      wanted ? prose`Set ${code(field)} to ${code(wanted)}` : 'Use the same port in both places',
    ),
  }
}
