import type { Service } from '../../../../main/api/generated/types.ts'
import { hasSelector, isAliasOfAddress, isHeadless } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { formatSelector, selectorFromSet } from '../../../../main/api/machinery/labels.ts'
import { isPodTerminal, targetPortOf } from '../../../../main/api/machinery/pod.ts'
import { asSentence } from '../../../../preload/contract/letter-case.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { counted, countText } from '../../../../main/text/number.ts'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { concernsPort } from '../../../../main/explain/diagnosis/service-findings.ts'
import type { Stored } from '../../../../main/explain/diagnosis/snapshot.ts'
import { slicesOf } from '../../candidates/service-pods.ts'
import { captionOf } from '../../diagnosis/caption.ts'
import { declaredPort, type EndpointRow } from './endpoint-rows.ts'
import type { Fault, ServiceFacts } from './service-facts.ts'
import type { PortModel } from './service-model.ts'
import type { TrafficPath } from './traffic.ts'

export interface PortVerdict {
  readonly text: string
  readonly mark: HealthMark
  /** It says why the port fails, so the text only says what happens. */
  readonly finding?: Diagnosis | undefined
  /** Set if the text says that pods can connect. */
  readonly worksInside?: boolean | undefined
  /** Set if the text goes on to the ways in from outside, and finds no fault in them. */
  readonly worksOutside?: boolean
}

/** Its text is one sentence. `details` follow it, unless a fault outside needs the room. */
type InsideVerdict = PortVerdict & { readonly details?: readonly string[] }

export const selectorText = ({ spec }: Service): string => formatSelector(selectorFromSet(spec?.selector))
export const balancerAddress = ({ status }: Service): string | undefined => {
  const [first] = status?.loadBalancer?.ingress ?? []
  return first?.ip ?? first?.hostname
}
const markOf = ({ isMild }: Fault): HealthMark => (isMild ? 'pending' : 'failed')

/** Such as `Some connections to web:80 time out`. */
function failureText({ outcomes }: TrafficPath, where: string, isDatagram: boolean): string {
  const failures = [...outcomes].filter((outcome) => outcome !== 'connected')
  const [only] = failures.length === 1 && !isDatagram ? failures : []
  const verb = { refused: 'are refused', timeout: 'time out', unreachable: 'fail', unknown: 'may fail' }[
    only ?? 'unreachable'
  ]
  const noun = isDatagram ? 'datagrams' : 'connections'
  const isPartial = outcomes.has('connected') || (outcomes.has('unknown') && outcomes.size > 1)
  return `${isPartial ? `some ${noun}` : noun} ${where} ${verb}`
}

function causeAmong(rows: readonly EndpointRow[]): string {
  const [first] = rows
  if (!first) return ''
  const others = rows.filter(({ label }) => label === first.label).length - 1
  return others > 0 && !first.isCauseShared
    ? `${first.cause}; the same holds for ${countText(others)} more`
    : first.cause
}

/** What the EndpointSlices show. Why they are so is for the finding to say. */
function endpointText(rows: readonly EndpointRow[]): string {
  const selected = rows.filter(({ state }) => state !== 'unselected')
  return selected.length > 0 ? `it has no ready endpoint, as ${causeAmong(selected)}` : 'it has no endpoint'
}

/** The diagnosis judges the Service's spec. This is for an EndpointSlice that does not follow it. */
function strayPort(service: Service, { port, rows }: PortModel): string | undefined {
  for (const row of rows) {
    const declared = row.state === 'serving' ? declaredPort(row) : undefined
    if (!declared || !row.pod || !port || declared.port === row.port) continue
    const wanted = targetPortOf(row.pod, port.targetPort ?? port.port, port.protocol ?? 'TCP')
    if (!hasSelector(service) || wanted !== row.port)
      return `goes to port ${row.port}, but ${row.pod.metadata.name} declares port ${declared.text}, and may not listen on ${row.port}`
  }
  return undefined
}

/** What a pod's connections come to. */
function insideVerdict({ service, finding }: ServiceFacts, model: PortModel): InsideVerdict {
  const { port, traffic, rows, fromPods, policy, addresses } = model
  const because = (cause: string): string => (finding ? '' : `: ${cause}`)
  const { name } = service.metadata
  const { way, fault } = fromPods
  const protocol = port?.protocol ?? 'TCP'
  const headless = isHeadless(service)
  const where = headless ? name : `${name}:${port?.port}${protocol === 'TCP' ? '' : `/${protocol}`}`
  const failed = (cause: string, mark: HealthMark = 'failed'): PortVerdict => ({
    text: asSentence(`${failureText(way, `to ${where}`, protocol === 'UDP')}${because(cause)}`),
    mark: way.outcomes.has('connected') ? mark : 'failed',
  })
  const failing = rows.filter(({ state }) => state === 'failing')
  // If other nodes have rules and still nothing connects, the cause is further on.
  const isFurther = way.outcomes.has('refused') || way.outcomes.has('timeout')
  if (fault && !fault.isMild && (way.reached.size > 0 || !isFurther)) return failed(fault.cause)
  if (addresses.length === 0 && headless)
    return { text: asSentence(`DNS has no address for ${name}${because(endpointText(rows))}`), mark: 'failed' }
  if (traffic.used.size === 0) return failed(endpointText(rows))
  if (failing.length > 0) return failed(causeAmong(failing))
  if (policy && !policy.isMild) return failed(policy.cause)
  if (fault) return failed(fault.cause, markOf(fault))
  if (policy)
    return { text: `${policy.label} on their way to ${where}.`, details: [asSentence(policy.cause)], mark: 'running' }

  const count = traffic.used.size
  const isKnown = [...traffic.used].every((backend) => traffic.listens(backend))
  const doubt = isKnown || headless ? undefined : strayPort(service, model)
  if (doubt) return { text: asSentence(`traffic to ${where} ${doubt}`), mark: 'pending' }
  const made = hasSelector(service) ? '' : ', listed without a selector'
  let text = `Traffic to ${where} is sent to ${counted(count, 'endpoint')}${made}`
  if (isKnown) text = `Pods reach ${counted(count, 'endpoint')} at ${where}${made}`
  if (headless) text = `Headless: ${name} has no cluster IP`
  const details = headless
    ? [
        `DNS returns ${counted(addresses.length, 'endpoint address', 'endpoint addresses')}, and clients connect directly.`,
      ]
    : []
  const lacking = rows.filter(({ state }) => state === 'lacking')
  const left =
    lacking.length > 0 ? lacking : rows.filter(({ state, pod }) => state === 'held' && !(pod && isPodTerminal(pod)))
  if (left.length > 0)
    details.push(
      `${counted(left.length, 'other')} ${left.length > 1 ? 'get' : 'gets'} no traffic: ${causeAmong(left)}.`,
    )
  return {
    text: `${text}.`,
    details,
    mark: lacking.length > 0 ? 'pending' : 'running',
    worksInside: isKnown || headless,
  }
}

/** The worst fault of the ways in from outside. */
function outsideFault(
  { service, finding }: ServiceFacts,
  { port, nodePort, loadBalancer, routes }: PortModel,
): PortVerdict | undefined {
  const isDatagram = port?.protocol === 'UDP'
  const route = routes[0]?.fault
  if (route && !route.isMild) return { text: asSentence(route.cause), mark: 'failed' }
  if (loadBalancer?.fault) {
    const { way, fault } = loadBalancer
    if (!balancerAddress(service)) return { text: finding ? '' : 'The external IP is pending.', mark: 'pending' }
    const lead = failureText(way, 'to the load balancer', isDatagram)
    return { text: asSentence(`${lead}: ${fault.cause}`), mark: markOf(fault) }
  }
  // A load balancer's health check avoids the nodes that have no endpoint.
  if (nodePort?.fault && !(loadBalancer && nodePort.fault.isMild)) {
    const lead = failureText(nodePort.way, `to node port ${port?.nodePort}`, isDatagram)
    return { text: asSentence(`${lead}: ${nodePort.fault.cause}`), mark: markOf(nodePort.fault) }
  }
  return route && { text: asSentence(route.cause), mark: 'pending' }
}

function outsideText(service: Service, { port, loadBalancer, routes }: PortModel): string {
  const ways = [
    ...new Set(routes.map(({ object }) => `${object.kind} ${object.metadata.name}`)),
    loadBalancer && `a load balancer at ${balancerAddress(service)}`,
    port?.nodePort && `node port ${port.nodePort}`,
    service.spec?.externalIPs?.[0] && `external IP ${service.spec.externalIPs[0]}`,
  ].flatMap((way) => way || [])
  if (ways.length > 0) return `It is exposed by ${listText(ways)}.`
  return isHeadless(service) ? '' : 'It has no address outside the cluster.'
}

export function verdictOf(facts: ServiceFacts, model: PortModel): PortVerdict {
  const isConcerned = facts.finding && concernsPort(facts.finding, facts.service as Stored<'Service'>, model.index)
  const finding = isConcerned ? facts.finding : undefined
  const state = stateOf({ ...facts, finding }, model)
  return { ...state, finding, mark: captionOf(state.text, state.mark, finding).mark ?? state.mark }
}

function stateOf(facts: ServiceFacts, model: PortModel): PortVerdict {
  const { service, reader } = facts
  const { name } = service.metadata
  if (isAliasOfAddress(service))
    return { text: `DNS has no record for ${name}, because externalName is an IP address.`, mark: 'failed' }
  if (service.spec?.type === 'ExternalName') {
    const text = `DNS answers ${name} with a CNAME record for ${service.spec.externalName}. There is no cluster IP, no endpoint and no proxy.`
    return { text, mark: 'running' }
  }
  if (!slicesOf(service, reader))
    return { text: 'Its EndpointSlices could not be read, so it is not known where its traffic goes.', mark: 'unknown' }
  const { details = [], ...inside } = insideVerdict(facts, model)
  if (inside.mark === 'failed') return inside
  const outside = outsideFault(facts, model)
  if (!outside) {
    if (details.length > 0) return { ...inside, text: [inside.text, ...details].join(' ') }
    return { ...inside, text: `${inside.text} ${outsideText(service, model)}`.trim(), worksOutside: true }
  }
  return {
    text: `${outside.text} ${inside.text}`.trim(),
    mark: outside.mark,
    worksInside: inside.worksInside,
  }
}
