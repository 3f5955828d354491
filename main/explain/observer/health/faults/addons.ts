import type { ComponentName } from '../../../../../preload/contract/components.ts'
import type { Deployment, Service } from '../../../../api/generated/types.ts'
import { daemonSetKind } from '../../../../api/kinds/apps/daemon-set.ts'
import { deploymentKind } from '../../../../api/kinds/apps/deployment.ts'
import { nodeKind } from '../../../../api/kinds/core/cluster/node.ts'
import { configMapKind } from '../../../../api/kinds/core/config/config-map.ts'
import { serviceKind } from '../../../../api/kinds/core/service/service.ts'
import { runtimeState } from '../../../../node/runtime/state.ts'
import { systemNamespace, timeOf } from '../facts/cluster.ts'
import { kubectl } from '../facts/commands.ts'
import { containersOf, kubeletInstance, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { corefilePlugins } from '../facts/settings.ts'
import { apiServerOutage } from './connection.ts'
import { sourcesOf, systemObject, type Source } from '../facts/sources.ts'
import { blameExit, failureSince } from './exit-causes.ts'
import { blamed, lineOf, titleOf, wholeFile, type SettingPlace } from './places.ts'
import {
  causedBy,
  code,
  degraded,
  down,
  faultOf,
  partial,
  readLog,
  step,
  stoppedAt,
  subjectOf,
  unlessStarting,
  notRunning,
  quoting,
  stoppedBy,
  type HealthContext,
  type HealthVerdict,
  type Fault,
} from './fault.ts'
import { filterResults } from '../../../../api/machinery/scheduler-message.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'

/** The reload plugin's longest interval. */
const reloadedWithinMs = 45_000

/** When an object in kube-system last changed, as far as the timeline knows. */
const changedAt = ({ cluster, now }: HealthContext, kind: string, name: string): number =>
  cluster.lastChangeAt(kind, name) ?? now

function waitsFor(context: HealthContext, component: ComponentName): Fault | undefined {
  const all = context.instances[component]
  const blocking = (instance: Instance): Fault | undefined => {
    const fault = faultOf(context.verdictOf(instance))
    return fault?.extent === 'probe' ? undefined : fault
  }
  return all[0] && all.every(blocking) ? stoppedBy(all[0], blocking(all[0])!) : undefined
}

/** Explains why kube-proxy or CoreDNS has no pod on a node. */
export function workloadFault(context: HealthContext, instance: Instance): HealthVerdict {
  const { component, pod, node } = instance
  const { objects } = context.cluster
  const outage = apiServerOutage(context, instance)
  if (outage) return outage === 'starting' ? outage : { ...outage, ...notRunning, extent: undefined }
  if (pod) {
    const why = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message
    const cause = prose`The pod of ${subjectOf(instance)} has not been scheduled to a node${why ? prose`: ${code(filterResults(why))}` : '.'}`
    const fault = down(
      'not-scheduled',
      timeOf(pod.metadata.creationTimestamp),
      cause,
      step('Read the pod’s events', kubectl('describe', 'pod', pod.metadata.name!)),
    )
    return (
      waitsFor(context, why ? 'runtime' : 'scheduler') ??
      unlessStarting(context, context.cluster.isBare ? 60_000 : 20_000, fault)
    )
  }
  const [kind, name] = component === 'dns' ? [deploymentKind, 'coredns'] : [daemonSetKind, 'kube-proxy']
  const workload = objects.get<Deployment>(kind, systemNamespace, name)
  const title = prose`${kind.kind} ${code(name)}`
  const check = (verb: string): Fault['next'] =>
    step(`Check the ${kind.kind}`, kubectl(verb, kind.kind.toLowerCase(), name))
  const since = Math.max(stoppedAt(context, instance), context.cluster.lastChangeAt(kind.kind, name) ?? 0)
  const target = systemObject(component === 'dns' ? 'Deployment' : 'DaemonSet', name)
  const fault = (what: Prose, field?: string, value?: string): Fault => ({
    ...down('replicas-missing', since, prose`${title} ${what}.`, check('get')),
    suspects: [{ target, field, value }],
  })
  if (!workload) return fault(prose`does not exist in namespace ${code(systemNamespace)}`)
  if (workload.spec?.replicas === 0) return fault('is scaled to 0 replicas', 'spec.replicas', '0')
  if (node) {
    const object = objects.get(nodeKind, undefined, node.spec.name)
    const kubelet = kubeletInstance(node)
    const root = faultOf(context.verdictOf(kubelet))
    if (!object) return root ? stoppedBy(kubelet, root) : 'starting'
    const unmet = Object.entries(workload.spec?.template.spec?.nodeSelector ?? {}).find(
      ([key, value]) => object.metadata.labels?.[key] !== value,
    )
    if (unmet)
      return fault(
        prose`runs pods only on nodes with the label ${code(unmet.join('='))}, and ${code(node.spec.name)} does not have it`,
        'spec.template.spec.nodeSelector',
        unmet.join('='),
      )
    if (context.now - timeOf(object.metadata.creationTimestamp) < 30_000) return 'starting'
  }
  const refusal = workload.status?.conditions?.find(({ type }) => type === 'ReplicaFailure')?.message
  const why = refusal ?? context.warnings().get(name)
  const cause = prose`${title} has not created a pod${why ? prose`: ${code(why)}` : '.'}`
  return (
    (refusal ? undefined : waitsFor(context, 'controllers')) ??
    unlessStarting(context, 30_000, down('pods-refused', since, cause, check('describe')))
  )
}

/** Explains why a running CoreDNS does not get or answer the pods' queries. */
export function dnsFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const kubelet = kubeletInstance(instance.node)
  const root = faultOf(context.verdictOf(kubelet))
  // The pods of a node that has stopped reporting are taken out of their Services.
  const isUnready = instance.pod?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status !== 'True')
  if (root && isUnready) return causedBy(kubelet, root, 'degraded', 'not ready')
  return serviceFault(context, instance) ?? corefileFault(context, instance)
}

function serviceFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const service = context.cluster.objects.get<Service>(serviceKind, systemNamespace, 'kube-dns')
  const fault = (what: Prose, field?: string, value?: string): Fault => ({
    ...degraded(
      'no-endpoints',
      changedAt(context, 'Service', 'kube-dns'),
      prose`No DNS query reaches CoreDNS, because Service ${code('kube-dns')} ${what}.`,
      step('Check the Service', kubectl('describe', 'service', 'kube-dns')),
    ),
    suspects: [{ target: systemObject('Service', 'kube-dns'), field, value }],
  })
  if (!service) return fault('does not exist')
  const unmet = Object.entries(service.spec?.selector ?? {}).find(
    ([key, value]) => instance.pod?.metadata.labels?.[key] !== value,
  )
  if (unmet)
    return fault(
      prose`selects ${code(unmet.join('='))}, a label that the CoreDNS pods do not have`,
      'spec.selector',
      unmet.join('='),
    )
  const index = service.spec?.ports?.findIndex(({ port, protocol }) => port === 53 && protocol === 'UDP') ?? -1
  const target = service.spec?.ports?.[index]?.targetPort
  if (target === undefined) return fault('has no UDP port 53', 'spec.ports')
  const number = instance.pod?.spec?.containers[0]?.ports?.find(({ name }) => name === target)?.containerPort ?? target
  const stack = runtimeState(instance.node.machine).sandboxes.get(containersOf(instance)[0]?.sandboxId ?? '')?.stack
  const ports = stack?.listening().flatMap(({ protocol, port }) => (protocol === 'udp' ? port : [])) ?? []
  if (!ports[0] || ports.includes(Number(number))) return undefined
  const mismatch = fault(
    prose`targets port ${code(target)} while CoreDNS listens on port ${code(ports[0])}`,
    `spec.ports[${index}].targetPort`,
    String(target),
  )
  const header =
    Number(number) === 53 ? corefileLine(context, instance, (words) => !!words[0]?.endsWith(`:${ports[0]}`)) : undefined
  return blamed(
    mismatch,
    header && { headline: prose`${header.says}.`, suspects: [header.suspect, ...(mismatch.suspects ?? [])] },
  )
}

export const corefileOf = ({ cluster }: HealthContext, instance: Instance): Source | undefined =>
  sourcesOf(cluster, instance).find(({ role }) => role === 'config')

export function corefileLine(
  context: HealthContext,
  instance: Instance,
  test: (words: string[]) => boolean,
): SettingPlace | undefined {
  const source = corefileOf(context, instance)
  const index = source?.text?.split('\n').findIndex((line) => test(line.trim().split(/\s+/))) ?? -1
  return source && index >= 0 ? lineOf(source, index + 1) : undefined
}

function corefileFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const { cluster, now } = context
  const [container] = containersOf(instance)
  if (!container) return undefined
  const rejected = failureSince(instance, container.startedAt)
  if (rejected) {
    const cause = quoting('CoreDNS rejects the new Corefile, and keeps the old one until it restarts', rejected.text)
    return blamed(
      partial('wrong-setting', changedAt(context, configMapKind.kind, 'coredns'), cause, readLog(context, instance)),
      blameExit(context, instance, rejected),
    )
  }
  const plugins = corefilePlugins(cluster, instance)
  const zones = plugins.filter(({ name }) => name === 'kubernetes').flatMap(({ value }) => value.split(' '))
  const serves = (zone: string): boolean =>
    zone.includes('{') || `.${cluster.clusterDomain}.`.endsWith(`.${zone}.`.replace(/\.+$/, '.'))
  if (plugins.length === 0 || plugins.some(({ name }) => name === 'import')) return undefined
  const changed = cluster.lastChangeAt(configMapKind.kind, 'coredns') ?? 0
  const reloads = plugins.some(({ name }) => name === 'reload')
  if (container.startedAt < changed && (!reloads || now - changed < reloadedWithinMs)) return undefined
  const since = Math.max(container.startedAt, changed)
  const fault = (cause: Prose): Fault =>
    degraded('wrong-setting', since, cause, step('Read the Corefile', kubectl('describe', 'configmap', 'coredns')))
  const wanted = prose`, but pods look up Services in the domain ${code(cluster.clusterDomain)}.`
  if (zones.some(serves)) {
    const headers = (words: string[]): boolean => words.at(-1) === '{' && !!words[0]?.includes(':')
    const isOnly = corefileOf(context, instance)?.text?.match(/^[^\s#].*\{\s*$/gm)?.length === 1
    const isOther = (words: string[]): boolean =>
      headers(words) &&
      !words
        .slice(0, -1)
        .some((key) => /^(?:dns:\/\/)?\.?(?::\d+)?,?$/.test(key) || serves(key.replace(/^dns:\/\/|:\d+,?$/g, '')))
    const header = isOnly ? corefileLine(context, instance, isOther) : undefined
    return header && { ...fault(prose`${header.says}${wanted}`), suspects: [header.suspect] }
  }
  const line = corefileLine(context, instance, ([name]) => name === 'kubernetes')
  if (line) return { ...fault(prose`${line.says}${wanted}`), suspects: [line.suspect] }
  const source = corefileOf(context, instance)
  const cause = prose`${source ? titleOf(source) : 'The Corefile'} has no ${code('kubernetes')} plugin, so CoreDNS cannot resolve the names of Services.`
  return { ...fault(cause), suspects: source && [wholeFile(source)] }
}
