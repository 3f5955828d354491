/** A node's network clients, pointed at names and ports that exist only for pods. */
import type { Service } from '../../../api/generated/types.ts'
import { prose } from '../../../text/marked-text.ts'
import type { Finding } from '../../diagnosis/diagnosis.ts'
import type { Stored } from '../../diagnosis/snapshot.ts'
import { findingForWrite } from '../../diagnosis/written.ts'
import { code, only, state, withoutState, type Advice } from '../base/advice.ts'
import { firstOf } from '../base/first-of.ts'
import { diagnosed } from '../base/finding-advice.ts'
import { kubectlRun, resourceIn } from '../kubectl/run.ts'
import type { Scene } from '../base/scene.ts'
import { addressesIn, portsOf, servicesNamed, webClients, wrongPort, type TypedAddress } from '../base/service-names.ts'

/** curl's and wget's exit codes for a name that does not resolve and a connection that fails. */
const networkFailures: Readonly<Record<string, readonly number[]>> = { curl: [6, 7, 28], wget: [1, 4] }

const nameRule = 'A node cannot resolve the names of Services or pods. Use an IP address'

function serviceName({ argv, cluster }: Scene, address: TypedAddress, services: readonly Service[]): Advice {
  const [client = ''] = argv
  const fact = prose`Service names such as ${code(address.host)} resolve only in pods, because a node does not use the cluster's DNS`
  const service = only(services) ?? services.find(({ metadata }) => metadata.namespace === 'default')
  const ip = service?.spec?.clusterIP
  if (!service || !ip || ip === 'None' || client === 'ping') return state(fact)
  if (['nslookup', 'dig', 'host'].includes(client)) {
    const dns = cluster.snapshot.get('Service', 'kube-dns', 'kube-system')?.spec?.clusterIP
    const name = `${service.metadata.name}.${service.metadata.namespace}.svc.${cluster.domain}`
    return dns
      ? state(prose`${fact}. Ask the cluster's DNS server directly`, [client, name, client === 'dig' ? `@${dns}` : dns])
      : state(fact)
  }
  const ports = portsOf(service)
  const port = address.port !== undefined && ports.includes(address.port) ? address.port : only(ports)
  return state(prose`${fact}. Use the Service's cluster IP`, argv.with(address.index, address.with(ip, port)))
}

/** Diagnoses the run's last failed call. A line can have several runs, so the typed IP address must match. */
function callFinding({ argv, machine, findings, failedCalls }: Scene): Finding | undefined {
  const typed = addressesIn(argv, 0).flatMap(({ host }) => (/^[\d.]+$/.test(host) ? host : []))
  const calls = failedCalls()
    .filter(({ caller }) => caller.type === 'machine' && caller.node === machine)
    .filter(({ failure }) => typed.length === 0 || ('dialed' in failure && typed.includes(failure.dialed.address)))
  return firstOf(calls, findings.findingForCall)
}

/** Diagnoses a Service at once. Problems gives a new Service time to get its pods, but this call has already failed. */
function serviceFinding({ cluster, socketsAt }: Scene, service: Stored<'Service'>): Finding | undefined {
  const finding = findingForWrite(service, cluster.snapshot, socketsAt)
  // Its cluster IP works without an external address.
  return finding?.code === 'no-address' ? undefined : finding
}

function clusterIp(scene: Scene, address: TypedAddress, service: Stored<'Service'>): Advice | undefined {
  const { name } = service.metadata
  if (scene.argv[0] === 'ping')
    return state(
      prose`${code(address.host)} is the cluster IP of Service ${code(name)}, which does not answer ${code('ping')}. Connect to one of the Service's ports instead`,
    )
  const port = wrongPort(scene.argv, address, service)
  return diagnosed(callFinding(scene), port?.argv) ?? port ?? diagnosed(serviceFinding(scene, service))
}

/** Explains an address that was right only while the user's port forward ran. */
function endedForward(scene: Scene, { host, port }: TypedAddress): Advice | undefined {
  const { cluster, endedForwards, machine, findings } = scene
  const forward = endedForwards
    .filter((each) => each.machine === machine && ['localhost', '127.0.0.1'].includes(host))
    .map(({ argv }) => kubectlRun({ ...scene, argv }))
    .findLast(
      ({ verb, args }) => verb === 'port-forward' && args.some(({ text }) => text.split(':')[0] === String(port)),
    )
  const isOpen = scene.socketsAt('127.0.0.1').some((each) => each.port === port)
  if (!forward?.args[0] || isOpen) return undefined
  const target = forward.args[0].text
  const resource = target.includes('/') ? resourceIn(forward) : cluster.resourceOfKind('Pod')
  const name = target.split('/').at(-1) ?? ''
  const object =
    resource &&
    cluster.snapshot.find({ group: resource.group, kind: resource.kind, namespace: forward.namespace, name })
  const fact = prose`Your port forward to ${code(target)} has ended, so nothing listens on port ${code(port ?? '')}`
  const found = diagnosed(findings.findingFor(object))
  return found ? { ...found, text: prose`${fact}. ${found.text}` } : state(prose`${fact}. Start it again`)
}

/** Offers the pod's only port in place of a wrong one. */
function podPort(scene: Scene, address: TypedAddress): Advice | undefined {
  const { argv } = scene
  const finding = callFinding(scene)
  const sole = only([...new Set(scene.socketsAt(address.host).map(({ port }) => port))])
  const isCorrected = sole !== undefined && finding?.code === 'wrong-port' && webClients.includes(argv[0] ?? '')
  return diagnosed(finding, isCorrected ? argv.with(address.index, address.with(address.host, sole)) : undefined)
}

function nodeAddress({ argv, cluster }: Scene, address: TypedAddress): Advice | undefined {
  const ports = cluster.snapshot
    .list('Service')
    .flatMap((service) => (service.spec?.ports ?? []).map((port) => ({ service, ...port })))
  const match = only(
    ports.filter(
      ({ port, service }) =>
        port === address.port && service.metadata.namespace !== 'kube-system' && service.metadata.name !== 'kubernetes',
    ),
  )
  if (!match || !webClients.includes(argv[0] ?? '')) return undefined
  const { service, nodePort, port } = match
  const fact = prose`Service ${code(service.metadata.name)} has port ${code(port)} only on its cluster IP, not on a node`
  const ip = service.spec?.clusterIP ?? 'None'
  if (nodePort)
    return state(
      prose`${fact}. Use its node port, ${code(nodePort)}`,
      argv.with(address.index, address.with(address.host, nodePort)),
    )
  return ip === 'None'
    ? state(fact)
    : state(prose`${fact}. Use the cluster IP, ${code(ip)}`, argv.with(address.index, address.with(ip, port)))
}

export function networkAdvice(scene: Scene): Advice | undefined {
  const { argv, cluster, exitCode = 0 } = scene
  if (networkFailures[argv[0] ?? '']?.includes(exitCode) === false) return diagnosed(callFinding(scene))
  for (const address of addressesIn(argv, 0)) {
    const { host } = address
    if (['localhost', '127.0.0.1', ...cluster.machines.flatMap(({ name, address: own }) => [name, own])].includes(host))
      return endedForward(scene, address) ?? nodeAddress(scene, address) ?? diagnosed(callFinding(scene))
    const atIp = cluster.snapshot.list('Service').find(({ spec }) => spec?.clusterIP === host)
    if (atIp) return clusterIp(scene, address, atIp)
    const podAtIp = cluster.snapshot
      .list('Pod')
      .find(({ status, spec }) => status?.podIP === host && !spec?.hostNetwork)
    if (podAtIp) return podPort(scene, address)
    const isResolved = argv[0] === 'curl' && exitCode !== 6
    const services = isResolved ? [] : servicesNamed(cluster, host)
    if (services.length > 0) return withoutState(serviceName(scene, address, services), nameRule)
    const pod = isResolved
      ? undefined
      : only(cluster.snapshot.list('Pod').filter(({ metadata }) => metadata.name === host))
    const ip = pod?.status?.podIP
    if (ip)
      return withoutState(
        state(
          prose`${code(host)} is a pod's name, which is not a host name. Use the pod's IP address, ${code(ip)}`,
          argv.with(address.index, address.with(ip)),
        ),
        nameRule,
      )
    const homes = cluster.snapshot.list('Deployment').filter(({ metadata }) => metadata.name === host && !isResolved)
    if (homes.length > 0)
      return state(
        prose`${code(host)} is a Deployment without a Service, so it has no host name. Create a Service for it with ${code('kubectl expose')}`,
      )
  }
  return diagnosed(callFinding(scene))
}
