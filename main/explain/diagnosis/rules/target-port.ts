/** Infers from the objects alone that a Service's targetPort misses its pods. */
import type { ContainerPort, ServicePort } from '../../../api/generated/types.ts'
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { targetPortOf } from '../../../api/machinery/pod.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, kubectl, type Finding } from '../diagnosis.ts'
import { isSelected, lacksPort } from '../judges/connection.ts'
import { isPlaceholderPort, runsPlaceholder } from '../placeholders.ts'
import { containersOf } from '../pod-settings.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { didYouMean } from './advice.ts'

type Service = Stored<'Service'>

/** Default ports of official images, for pods that declare none. The API does not expose an image's own list. */
const imagePorts = new Map([
  ['nginx', 80],
  ['httpd', 80],
  ['redis', 6379],
  ['postgres', 5432],
  ['mysql', 3306],
])

/** What surrounds an official image's name: `docker.io/library/` before it, and a tag or digest after it. */
const registryOrVersion = /^docker\.io\/(library\/)?|[:@].*/g
/** A volume at such a path may hold a configuration file that sets another port. */
const configurationPath = /\/(etc|conf)/

/** Lists the ports that a pod probably listens on. The list is empty if any container's port cannot be inferred. */
function likelyPorts({ spec }: Stored<'Pod'>): number[] {
  const perContainer = (spec?.containers ?? []).map((container) => {
    if (container.ports?.length) return container.ports.map(({ containerPort }) => containerPort)
    const mountsConfiguration = container.volumeMounts?.some(({ mountPath }) => configurationPath.test(mountPath))
    const defaultPort = imagePorts.get(container.image?.replace(registryOrVersion, '') ?? '')
    const keepsDefaults = !mountsConfiguration && !container.command && !container.args
    return defaultPort && keepsDefaults ? [defaultPort] : []
  })
  return perContainer.every((ports) => ports.length > 0) ? perContainer.flat() : []
}

export function misses(pod: Stored<'Pod'>, servicePort: ServicePort): boolean {
  const { port, targetPort = port } = servicePort
  if (typeof targetPort === 'string') return lacksPort(pod, servicePort)
  const isMentioned = containersOf(pod).some(({ container: { ports = [], readinessProbe: probe } }) =>
    [...ports.map(({ containerPort }) => containerPort), (probe?.httpGet ?? probe?.tcpSocket)?.port].includes(
      targetPort,
    ),
  )
  if (isMentioned) return false
  const likely = likelyPorts(pod)
  return likely.length > 0 && !likely.includes(targetPort)
}

/**
 * Checks whether the pod is already reachable: this Service leads to one of its likely ports, and some Service to each
 * of the others. An undeclared target is then an extra port, and not a mistake.
 */
function areLikelyPortsExposed(service: Service, pod: Stored<'Pod'>, snapshot: Snapshot): boolean {
  const likely = likelyPorts(pod)
  const reaches = ({ spec }: Service, wanted: number): boolean =>
    (spec?.ports ?? []).some(
      ({ port, targetPort = port, protocol = 'TCP' }) => targetPortOf(pod, targetPort, protocol) === wanted,
    )
  const services = snapshot.list('Service', pod.metadata.namespace).filter((each) => isSelected(each, pod))
  // Nothing will ever show where a placeholder's application listens, so its main port is enough.
  if (runsPlaceholder(pod, snapshot)) return services.some((each) => reaches(each, likely[0]!))
  if (!likely.some((port) => reaches(service, port))) return false
  return likely.every((port) => services.some((each) => reaches(each, port)))
}

/** Completes "…, but its pods". `similar` is a port name for which `target` may be a typo. */
function mismatchText(
  pod: Stored<'Pod'>,
  target: string | number,
  similar: string | undefined,
  snapshot: Snapshot,
): Prose {
  if (typeof target === 'string') return prose`have no port with that name.${didYouMean(similar)}`
  const likely = likelyPorts(pod).map(code)
  const ports = prose`${likely.length === 1 ? 'port' : 'ports'} ${proseList(likely, Infinity)}`
  if (!isPlaceholderPort(pod, target, snapshot)) return prose`appear to listen on ${ports}.`
  return prose`declare ${ports}. They run a placeholder, which cannot show where the real application listens.`
}

/** Lists a pod's container ports, each with the path of its field. */
const declaredPorts = (pod: Stored<'Pod'>): (ContainerPort & { path: (string | number)[] })[] =>
  containersOf(pod).flatMap(({ container, path }) =>
    (container.ports ?? []).map((port, index) => ({ ...port, path: [...path, 'ports', index] })),
  )

function mismatchEvidence(pod: Stored<'Pod'>, { port, targetPort }: ServicePort): ReturnType<typeof evidence> {
  const containers = pod.spec?.containers ?? []
  const declared = containers.flatMap(({ ports = [] }) =>
    ports.map(({ name, containerPort }) => `${containerPort}${name ? ` (${name})` : ''}`),
  )
  return [
    ...evidence('spec.ports', `port ${port} → targetPort ${targetPort ?? port}`),
    ...evidence(`Container ports of ${pod.metadata.name}`, declared.join(', ') || 'none declared'),
    ...evidence(`Default port of ${containers[0]?.image}`, declared.length ? '' : likelyPorts(pod)[0]),
  ]
}

/** Says what to do. For a placeholder the target may well be right, so the user is asked to compare and not to edit. */
function mismatchAdvice(service: Service, isPlaceholder: boolean): Pick<Finding, 'next' | 'checked'> {
  if (!isPlaceholder)
    return { next: kubectl('edit', service, 'Set `targetPort` to the port that the container listens on') }
  return {
    next: kubectl('describe', service, 'Compare `targetPort` with the port that your application listens on'),
    checked: ['only the declared ports were compared'],
  }
}

function mismatchFinding(service: Service, servicePort: ServicePort, pod: Stored<'Pod'>, snapshot: Snapshot): Finding {
  const target = servicePort.targetPort ?? servicePort.port
  const isNumber = typeof target === 'number'
  const portIndex = service.spec?.ports?.indexOf(servicePort) ?? 0
  const containerPorts = declaredPorts(pod)
  const similarPort = containerPorts.find(({ name = '' }) => isNear(name, String(target)))
  // The mistake may be the pod's instead: the number of its first port, or the name that resembles the target.
  const suspectPort = isNumber ? containerPorts[0] : similarPort
  return {
    code: 'wrong-port',
    reason: 'targetPort mismatch',
    suspects: present(
      fieldOf(service, ['spec', 'ports', portIndex, 'targetPort']),
      suspectPort && podField(pod, [...suspectPort.path, isNumber ? 'containerPort' : 'name'], snapshot),
    ),
    wanted: similarPort?.name,
    path: [workloadOf(pod, snapshot)],
    // Only a warning, because a process may listen on a port that its container does not declare.
    // A chart's Service may also list a port that is switched off, beside those that work.
    warning: isNumber || (!similarPort && portIndex > 0),
    cause: prose`${titleOf(service)} sends traffic to target port ${code(target)}, but its pods ${mismatchText(pod, target, similarPort?.name, snapshot)}`,
    evidence: mismatchEvidence(pod, servicePort),
    ...mismatchAdvice(service, isNumber && isPlaceholderPort(pod, target, snapshot)),
  }
}

/** Finds a `targetPort` that misses the pods. `isServed` accepts a port that they are known to listen on. */
export function targetPortMismatch(
  service: Service,
  pods: readonly Stored<'Pod'>[],
  snapshot: Snapshot,
  isServed: (port: ServicePort) => boolean = () => false,
): Finding | undefined {
  const [firstPod] = pods
  if (!firstPod) return undefined
  const missesEveryPod = (port: ServicePort): boolean => pods.every((pod) => misses(pod, port)) && !isServed(port)
  // A name must be declared to work, so only a number can be an extra port.
  const isMistake = ({ targetPort }: ServicePort): boolean =>
    typeof targetPort === 'string' || !areLikelyPortsExposed(service, firstPod, snapshot)
  const wrongPort = service.spec?.ports?.filter(missesEveryPod).find(isMistake)
  return wrongPort && mismatchFinding(service, wrongPort, firstPod, snapshot)
}
