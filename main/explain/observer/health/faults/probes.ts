import type { ProbeView } from '../../../../../preload/contract/topics/node.ts'
import { runtimeState } from '../../../../node/runtime/state.ts'
import { prose } from '../../../../text/marked-text.ts'
import { folderOf } from '../facts/cluster.ts'
import { onNode } from '../facts/commands.ts'
import { containersOf, podKey, type PlacedInstance } from '../facts/instances.ts'
import { corefileLine, corefileOf } from './addons.ts'
import { blameOn } from './exit-causes.ts'
import { askKubelet, code, degraded, step, subjectOf, quoting, type HealthContext, type Fault } from './fault.ts'
import {
  blamed,
  findPlaces,
  findSetting,
  suspectsOf,
  titleOf,
  wholeFile,
  type Blame,
  type SettingPlace,
} from './places.ts'
import { podFailure } from '../facts/pod-workers.ts'

/** The flag that sets the port of a component's health checks, and its usual port. */
const healthPorts = {
  etcd: ['--listen-metrics-urls', 2381],
  'api-server': ['--secure-port', 6443],
  scheduler: ['--secure-port', 10_259],
  controllers: ['--secure-port', 10_257],
} as const

export function probeFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const probe = instance.node.machine
    .process('kubelet')
    ?.view('probes')
    ?.find(
      ({ pod, result, run, lastOutput }) =>
        pod === podKey(instance) && result.toLowerCase() !== 'success' && lastOutput && run >= 3,
    )
  const startedAt = containersOf(instance)[0]?.startedAt ?? context.now
  if (!probe || (probe.lastAt ?? 0) - Math.max(startedAt, context.disturbedAt) < 20_000) return undefined
  const cause = quoting(
    prose`${subjectOf(instance)} fails its ${probe.type} probe`,
    probe.lastOutput.replace(/^Get ".*?": /, ''),
  )
  const next = instance.manifest
    ? step(
        'Compare the ports and the probes in the component’s manifest',
        onNode(instance.node, 'grep', '-iE', 'port|probe|listen', `${folderOf(instance.node)}/${instance.manifest}`),
      )
    : askKubelet(instance)
  const fault = blamed(degraded('probe', startedAt, cause, next, 'not ready'), blameProbe(context, instance, probe), [
    'the component’s process is running',
    'the components that it depends on are working',
  ])
  // A static pod's clients connect to it whether or not it is ready.
  return instance.manifest ? { ...fault, extent: 'probe' } : fault
}

function blameProbe(context: HealthContext, instance: PlacedInstance, { type }: ProbeView): Blame | undefined {
  const field = (name: string): SettingPlace | undefined =>
    findSetting(context, instance, `spec.containers[0].${type}Probe.httpGet.${name}`)
  const given = field('port')
  const named = findPlaces(
    context,
    instance,
    ({ name, value }) => /ports\[\d+\]\.name$/.test(name) && value === given?.value,
  )[0]
  const port = named ? findSetting(context, instance, named.name.replace(/name$/, 'containerPort')) : given
  if (!port) return undefined
  if (!/^\d+$/.test(port.value)) return blameOn(port, ', but the container has no port of that name.')
  if (instance.component === 'dns') return blamePlugin(context, instance, type, Number(port.value))
  if (!Object.hasOwn(healthPorts, instance.component)) return undefined
  const [flag, usual] = healthPorts[instance.component as keyof typeof healthPorts]
  const setting = findSetting(context, instance, flag)
  const served = Number(/\d+$/.exec(setting?.value ?? '')?.[0] ?? usual)
  if (setting && served !== usual && served !== Number(port.value))
    return {
      headline: prose`${setting.says}, but the component’s probes call port ${code(port.value)}.`,
      suspects: suspectsOf(setting, port),
    }
  if (served !== Number(port.value))
    return blameOn(port, prose`, but the component listens on port ${code(served)}.`, String(served))
  const failure = podFailure(context, instance, type)
  if (failure?.reason === 'status' && failure.status === 404)
    return blameOn(field('path'), ', but the component does not serve that path.')
  if (failure?.reason === 'not-tls' || failure?.status === 400)
    return blameOn(field('scheme'), ', but the component does not use that protocol.')
  const [host, bound] = [
    field('host'),
    instance.component === 'etcd' ? setting : findSetting(context, instance, '--bind-address'),
  ]
  if (!host || failure?.reason === 'status' || (bound?.value ?? '').includes(host.value)) return undefined
  const isOwn = host.value === '127.0.0.1' || instance.node.machine.stack.owns(host.value)
  if (!isOwn) return blameOn(host, ', which is not an address of the node.')
  return (
    bound && {
      headline: prose`${bound.says}, but the component’s probes call ${code(host.value)}.`,
      suspects: suspectsOf(bound, host),
    }
  )
}

/** CoreDNS's probes need the plugins `health` and `ready`. */
function blamePlugin(
  context: HealthContext,
  instance: PlacedInstance,
  type: ProbeView['type'],
  port: number,
): Blame | undefined {
  const stack = runtimeState(instance.node.machine).sandboxes.get(containersOf(instance)[0]?.sandboxId ?? '')?.stack
  const source = corefileOf(context, instance)
  if (!source || stack?.listening().some((socket) => socket.port === port)) return undefined
  const plugin = type === 'readiness' ? 'ready' : 'health'
  const line = corefileLine(context, instance, ([name]) => name === plugin)
  if (!line)
    return {
      headline: prose`${titleOf(source)} has no ${code(plugin)} plugin, which the probe needs.`,
      suspects: [wholeFile(source)],
    }
  return /:\d+/.test(line.value) ? blameOn(line, prose`, but the probe calls port ${code(port)}.`) : undefined
}
