/** What a pod expects of a container, so that a placeholder can meet it. */
import type { Container, Pod } from '../../../api/generated/types.ts'
import type { ContainerConfig } from '../../cri.ts'

const usualPorts: readonly number[] = [80, 3000, 5000, 8000, 8080]
const none: readonly number[] = []

const declaredPorts = ({ ports = [] }: Container): number[] => ports.map(({ containerPort }) => containerPort)

function probedPorts({ startupProbe, readinessProbe, livenessProbe, lifecycle, ports }: Container): number[] {
  return [
    ...[startupProbe, readinessProbe, livenessProbe].map((probe) => probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc),
    lifecycle?.postStart?.httpGet,
    lifecycle?.preStop?.httpGet,
  ].flatMap((handler) => {
    const port = handler?.port
    return (typeof port === 'string' ? ports?.find(({ name }) => name === port)?.containerPort : port) ?? []
  })
}

function execHandlers({
  startupProbe,
  readinessProbe,
  livenessProbe,
  lifecycle,
}: Container): ContainerConfig['execHandlers'] {
  const hooks = { 'lifecycle.postStart': lifecycle?.postStart, 'lifecycle.preStop': lifecycle?.preStop }
  return Object.entries({ startupProbe, readinessProbe, livenessProbe, ...hooks }).flatMap(([field, handler]) =>
    handler?.exec?.command ? { field, line: handler.exec.command.join(' ') } : [],
  )
}

export function placeholderConfig({ metadata, spec }: Pod, container: Container): Partial<ContainerConfig> {
  const { containers = [], initContainers = [], hostNetwork, restartPolicy = 'Always' } = spec ?? {}
  const isIt = ({ name }: Container): boolean => name === container.name
  const sidecars = initContainers.filter((each) => each.restartPolicy === 'Always')
  const isTask = initContainers.some(isIt) || metadata.ownerReferences?.some(({ kind }) => kind === 'Job')
  if (isTask && !sidecars.some(isIt)) return { runsToCompletion: true, isInit: initContainers.some(isIt) }
  const others = [...sidecars, ...containers].filter((each) => !isIt(each))
  const declared = others.flatMap(declaredPorts)
  const index = containers.findIndex(isIt)
  // A guessed port must not conflict with another container or the node.
  const mayGuess = index >= 0 && !hostNetwork
  return {
    runsForever: sidecars.some(isIt) || (index >= 0 && (container.restartPolicy ?? restartPolicy) === 'Always'),
    probedPorts: probedPorts(container).filter((port) => !declared.includes(port)),
    likelyPorts: mayGuess && others.length === 0 ? usualPorts : none,
    // Answering for another container would hide its failure.
    reservedPorts: mayGuess ? [...declared, ...others.flatMap(probedPorts)] : undefined,
    execHandlers: execHandlers(container),
    isFirst: index === 0,
  }
}
