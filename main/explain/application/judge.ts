/** Finds where a configured call would stop. It walks the connection's way, and asks the diagnosis at each step. */
import type { ServicePort } from '../../api/generated/types.ts'
import { isHeadless } from '../../api/kinds/discovery/service-endpoints.ts'
import { containersOf, isPodReady, isPodTerminal, targetPortOf } from '../../api/machinery/pod.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { code, type Diagnosis } from '../diagnosis/diagnosis.ts'
import { findingsOf, type Findings } from '../diagnosis/findings.ts'
import { CallForecast, type Forecast } from '../diagnosis/forecast.ts'
import { isSelected } from '../diagnosis/judges/connection.ts'
import { lazy } from '../diagnosis/lazy.ts'
import { concernsPort, lacksEndpoints } from '../diagnosis/service-findings.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { titleOf } from '../diagnosis/wording.ts'
import type { ObjectReference } from '../objects/object.ts'
import { externalPrefix, outsideId, type Call, type CallPort, type CallStop } from './application.ts'
import { perObject } from '../objects/memo.ts'
import { clusterDns, dnsPort, dnsPortsOf } from './dns.ts'
import { stopFor, wrongTargetPort } from './findings.ts'
import { proxiesOf } from './proxies.ts'
import { desiredOf, isStarting } from './workload-state.ts'
import { workloadsOf, type Workload, type Workloads } from './workloads.ts'

type Pod = Stored<'Pod'>
type Service = Stored<'Service'>

/** For a snapshot that does not have the real ones. */
const dnsStandIn: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'coredns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } },
  spec: {
    containers: [{ name: 'coredns', ports: [{ name: 'dns', containerPort: 53, protocol: 'UDP' }] }],
  },
}

interface DnsServer {
  readonly pod: Pod
  /** After the Service's translation. */
  readonly port: number
}

function dnsServerOf(snapshot: Snapshot): DnsServer {
  for (const service of clusterDns(snapshot)) {
    const pod = snapshot.podsOf(service).find(({ status }) => status?.podIP)
    const target = dnsPortsOf(service).find(({ protocol }) => protocol === 'UDP')?.targetPort ?? dnsPort
    const port = pod && targetPortOf(pod, target, 'UDP')
    if (pod && port) return { pod, port }
  }
  return { pod: dnsStandIn, port: dnsPort }
}

/** A pod that stands for the workload: one that runs, or else a template. */
function sampleOf({ pods, templates }: Workload, service?: Service): Pod | undefined {
  const fits = (pod: Pod): boolean => !service || isSelected(service, pod)
  return pods.find((pod) => pod.status?.podIP && !isPodTerminal(pod) && fits(pod)) ?? templates.find(fits)
}

/** A forecast is kept while its inputs are, and so is its stop. An unchanged line then keeps its identity. */
const dropStop = perObject((drop: Forecast): CallStop => ({
  at: 'way',
  label: `dropped by ${drop.culprit.name}`,
  ...drop,
}))
const dropped = (drop: Forecast | undefined): CallStop | undefined => drop && dropStop(drop)

/** For the calls of one snapshot. */
export class CallJudge {
  readonly #snapshot: Snapshot
  readonly #workloads: Workloads
  readonly #forecast: CallForecast
  readonly #dns: DnsServer
  readonly #findings: () => Findings

  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot
    this.#findings = lazy(() => findingsOf(snapshot, { isFrugal: true }))
    this.#workloads = workloadsOf(snapshot)
    this.#forecast = new CallForecast(snapshot)
    this.#dns = dnsServerOf(snapshot)
  }

  /** Where the first of the call's ports stops. Undefined if all get through, as far as objects can tell. */
  stopOf(call: Pick<Call, 'from' | 'to' | 'ports'>): CallStop | undefined {
    for (const port of call.ports) {
      const stop = this.#portStop(call.from, call.to, port)
      if (stop) return stop
    }
    return undefined
  }

  #portStop(from: string, to: string, dialed: CallPort): CallStop | undefined {
    const snapshot = this.#snapshot
    const [caller, server] = [this.#workloads.byId.get(from), this.#workloads.byId.get(to)]
    const who = from === outsideId ? 'a client outside' : code(from.slice(from.lastIndexOf('/') + 1))
    const client = caller && sampleOf(caller)
    const isExternal = to.startsWith(externalPrefix)
    const service = dialed.service && snapshot.get('Service', dialed.service.name, dialed.service.namespace)
    if (dialed.service && !service) return this.#nameStop(from, who, dialed.service)

    const dns =
      client && (service || isExternal) && this.#drop(client, who, this.#dns.pod, this.#dns.port, 'UDP', dnsPort)
    if (dns) return { ...dns, at: 'caller', label: `DNS ${dns.label}` }
    const { port, protocol } = dialed
    if (!service || service.spec?.type === 'ExternalName') {
      const pod = server && sampleOf(server)
      if (port === undefined || !(pod || isExternal)) return undefined
      return this.#dropFrom(from, client, who, pod, port, protocol)
    }

    const all = service.spec?.ports ?? []
    const missing = port === undefined ? undefined : this.#forecast.missingPort(service, port, protocol, who)
    if (missing) return { at: 'way', label: `no port ${port}`, ...missing }
    // A headless Service translates no port.
    const isDirect = port !== undefined && isHeadless(service) && client !== undefined
    const candidates = all.filter((each) => (port ?? each.port) === each.port && (each.protocol ?? 'TCP') === protocol)
    const pod = server && sampleOf(server, service)
    const stopAt = (each: ServicePort | undefined): CallStop | undefined => {
      const target = isDirect || !each || !pod ? port : targetPortOf(pod, each.targetPort ?? each.port, protocol)
      const gap = this.#endpointStop(service, isDirect ? undefined : each)
      if (gap || !pod || !target) return gap
      const dropAt = (number: number): CallStop | undefined =>
        this.#dropFrom(from, client, who, pod, number, protocol, port ?? each?.port)
      const drop = dropAt(target)
      if (!drop || isDirect) return drop
      // A policy also drops a call that the Service sends to the wrong port, and allowing that port would not help.
      const finding = this.#findingAt(service, each)
      if (finding?.code !== 'wrong-port') return drop
      // An inferred mismatch counts only if the policies allow a port that the pod declares.
      const declared = containersOf(pod).flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort))
      return finding.warning && declared.every(dropAt) ? drop : stopFor(finding, 'way', wrongTargetPort, snapshot)
    }
    // Without a port in the setting, any of the Service's may be the one.
    const stops = (candidates.length > 0 ? candidates : [undefined]).map(stopAt)
    return stops.every(Boolean) ? stops[0] : undefined
  }

  #nameStop(from: string, who: Prose, { name, namespace }: ObjectReference): CallStop | undefined {
    if (!this.#snapshot.lacks('Service', name, namespace)) return undefined
    const own = from.slice(0, from.indexOf('/'))
    const host = namespace === own ? name : `${name}.${namespace}.svc`
    const reason = this.#forecast.unknownName(host, own, who)
    return { at: 'caller', label: 'name not found', reason, culprit: this.#workloads.byId.get(from)?.reference }
  }

  /** The Service's finding, if it holds for the port. */
  #findingAt(service: Service, port: ServicePort | undefined): Diagnosis | undefined {
    const finding = this.#findings().findingFor(service)
    const index = port && service.spec?.ports?.indexOf(port)
    return finding && (index === undefined || concernsPort(finding, service, index)) ? finding : undefined
  }

  #endpointStop(service: Service, port: ServicePort | undefined): CallStop | undefined {
    const snapshot = this.#snapshot
    if (!snapshot.knows('Pod')) return undefined
    const pods = this.#workloads.selected.get(service) ?? snapshot.podsOf(service)
    // Pods that are still starting, or still to come, are taken to work.
    if (!lacksEndpoints(service, pods) || pods.some((pod) => isStarting(pod, snapshot))) return undefined
    const finding = this.#findingAt(service, port)
    const isOfPort = finding?.code === 'wrong-port'
    if (finding && isOfPort && port && typeof port.targetPort === 'string')
      return stopFor(finding, 'server', `no port ${port.targetPort}`, snapshot)
    const behind = this.#workloads.behind.get(service) ?? []
    if (pods.length === 0 ? behind.some((each) => desiredOf(each) !== 0) : pods.some(isPodReady)) return undefined
    const label = pods.length > 0 ? 'no ready endpoints' : 'no endpoints'
    if (finding && !isOfPort) return stopFor(finding, 'server', label, snapshot)
    return { at: 'server', label, reason: prose`${titleOf(service)} has ${label}.`, culprit: behind[0]?.reference }
  }

  /** An entry's calls come from its proxies. Where the client is not known, only what drops every client counts. */
  #dropFrom(
    from: string,
    client: Pod | undefined,
    who: Prose,
    server: Pod | undefined,
    port: number,
    protocol: string,
    dialed = port,
  ): CallStop | undefined {
    if (!this.#forecast.hasPolicies) return undefined
    if (client) return this.#drop(client, who, server, port, protocol, dialed)
    if (!server) return undefined
    const proxies = proxiesOf(from, this.#snapshot)
    const stops = proxies.map((proxy) => this.#drop(proxy, prose`the proxy of ${who}`, server, port, protocol, dialed))
    if (stops.length > 0) return stops.every(Boolean) ? stops[0] : undefined
    return dropped(this.#forecast.dropOfEveryClient(server, port, protocol))
  }

  #drop(
    pod: Pod,
    who: Prose,
    server: Pod | undefined,
    port: number,
    protocol: string,
    dialed: number,
  ): CallStop | undefined {
    return dropped(this.#forecast.drop({ pod, who, server, port, protocol, dialed }))
  }
}
