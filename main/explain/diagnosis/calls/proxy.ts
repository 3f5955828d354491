/** Requests that pass an Ingress or Gateway proxy. */
import type { FailingCall, HttpFailure, Proxied } from '../../../../preload/contract/evidence.ts'
import { causedBy, code, kubectl, listStep, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import { objectsOn, routesOn } from '../judges/path.ts'
import { routeNamed, routesOf, servicesOf } from '../judges/routes.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { editStep, nameOf, titleOf } from '../wording.ts'
import { podNamed, type JudgedCall, type PodCall } from './call.ts'
import { fieldAt, parsePath } from '../../objects/field-path.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { literal, prose, type Prose } from '../../../text/marked-text.ts'
import { referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'

/** A Service lacks endpoints for a moment whenever its only pod is replaced. */
const lastingMs = 45_000
const reloadsMs = 5_000

/** By the proxy's outcome. Each is a restriction that may be intended. */
const restrictions: Readonly<Record<string, string>> = {
  forbidden:
    "Allow the caller's address in the route. The proxy sees a node's address instead, unless its Service has `externalTrafficPolicy: Local`",
  unauthorized: "Compare the route's authentication settings with the caller's credentials",
  'rate-limited': "Send fewer requests, or raise the route's rate limit",
  'too-large': "Raise the route's limit on the size of a request body",
}
const checks: Readonly<Record<string, string>> = {
  timeout: "Raise the route's timeout, or add replicas if the pods are overloaded",
  'upstream-failed': "Check the protocol and the port of the route's backend",
}

const serviceOf = ({ service }: Proxied, snapshot: Snapshot): Stored<'Service'> | undefined =>
  service && snapshot.get('Service', service.name, service.namespace)

/** Whether a proxy's own call went to the backend of a client's request. A proxy serves many applications. */
export function isForwarded({ failure }: FailingCall, proxied: Proxied, snapshot: Snapshot): boolean {
  const [target, backend] = ['target' in failure ? failure.target : undefined, proxied.backend].map((name) => {
    const pod = podNamed(snapshot, name)
    return pod && workloadOf(pod, snapshot)
  })
  return target === backend
}

/** Whether a client's failing request stands for this one of a proxy. Only the client's has the route on its path. */
export function isReportedByClient(call: JudgedCall, isListed: (call: FailingCall) => boolean): boolean {
  const { pod, snapshot } = call
  if (!pod || (call.failure.type !== 'http' && call.failure.type !== 'login')) return false
  return (snapshot.sources.evidence()?.calls ?? []).some((other) => {
    const { failure } = other
    if (failure.type !== 'http' || !failure.proxied?.backend) return false
    const proxy = podNamed(snapshot, failure.target)
    const isSame = !!proxy && workloadOf(proxy, snapshot) === workloadOf(pod, snapshot)
    return isSame && isForwarded(call, failure.proxied, snapshot) && isListed(other)
  })
}

/** A fault of the request's route or Gateway itself. A route's other backends say nothing about this request. */
export function routeCause(call: PodCall<HttpFailure>): Diagnosis | undefined {
  const { failure, snapshot, context, workedAt } = call
  const own = routesOn(failure, snapshot).filter((route) => {
    const found = context.diagnose(route)
    return found && !found.warning && (found.origin === route || found.origin.kind.startsWith('Gateway'))
  })
  const found = context.diagnose(own[0])
  if (!found || found.suspects?.length || !['reported', 'rule-refused'].includes(found.code) || workedAt === undefined)
    return causedBy(context, own, '')
  // A status names no culprit, and the call's path may.
  const { effect: _, ...status } = found
  return { ...status, checked: ['the request reaches the proxy'], path: objectsOn(call, snapshot) }
}

/** A proxy never repeats a request that a corrected route rewrites differently, so no success would end its failure. */
export function isRerouted({ pod, lastAt, snapshot }: PodCall, backend: Stored<'Pod'>): boolean {
  const routes = routesOf(pod, snapshot)
  if (routes.length === 0) return false
  const writes = snapshot.sources.writes().filter(({ time }) => time + reloadsMs > lastAt)
  const changed = routes.filter((route) => writes.some(({ object }) => sameReference(object, referenceTo(route))))
  return servicesOf(changed, snapshot).some((service) => snapshot.podsOf(service).includes(backend))
}

/** The field by which the nearest rule misses a request. */
function nearestRuleField({ source: { kind, field }, part }: NonNullable<Proxied['nearest']>): string | undefined {
  if (kind === 'HTTPRoute') return part === 'host' ? 'spec.hostnames' : field
  if (kind !== 'Ingress' || !field?.includes('.http.')) return field
  if (part === 'host') return field.replace(/\.http\..*/, '.host')
  return `${field}.${part === 'pathType' ? part : 'path'}`
}

/** A whole rule is too long to quote, so only a single value is. */
export function routeField(route: ApiObject, field: string | undefined): Suspect {
  const isValue = field !== undefined && typeof fieldAt(route, parsePath(field)) !== 'object'
  return isValue ? fieldOf(route, field) : { target: referenceTo(route), field }
}

/** Says which path the proxy sent, since an application's 404 is about that one. */
export function sentPathText({ failure: { proxied, outcome, path }, snapshot }: PodCall<HttpFailure>): Prose {
  const route = outcome === 404 && proxied?.sentPath ? routeNamed(proxied.route, snapshot) : undefined
  if (!route) return ''
  const sent = proxied!.sentPath
  return prose` ${titleOf(route)} ${sent === path ? 'forwards the path unchanged' : prose`rewrites the path to ${code(sent)}`}.`
}

/** Finds the finding of the route that the proxy names, if it is about the part that the request needed. */
function ownFinding({ context }: JudgedCall, route: ApiObject | undefined, within = ''): Diagnosis | undefined {
  const found = context.diagnose(route)
  const isAbout = !within || found?.suspects?.some(({ field }) => field?.startsWith(within))
  return found && found.origin === route && found.code !== 'no-address' && isAbout
    ? { ...found, effect: '' }
    : undefined
}

/** Explains a response that the proxy itself gave. `proxy` is its name in a sentence. */
export function explainProxyAnswer(call: PodCall<HttpFailure>, proxied: Proxied, proxy: Prose): RuleResult {
  const { failure, snapshot, context, who, since, lastAt, workedAt } = call
  const { outcome, reason } = proxied
  const route = routeNamed(proxied.route, snapshot)
  if (proxied.route && !route) return undefined
  if (outcome === 'no-endpoints') {
    const inherited = causedBy(context, [serviceOf(proxied, snapshot)], '')
    if (inherited || lastAt - since < lastingMs) return inherited
  }
  const restriction = restrictions[outcome]
  const advice = restriction ?? checks[outcome]
  // A route for this host that the controller left out says more than another host's rule.
  const omitted = (proxied.nearest?.part ?? 'host') === 'host' ? proxied.omitted : undefined
  const leftOut = routeNamed(omitted?.source, snapshot)
  const inherited = advice ? undefined : (routeCause(call) ?? ownFinding(call, leftOut, omitted?.source.field))
  if (inherited) return inherited
  const answers = prose`${proxy} returns HTTP status ${code(failure.outcome)} to ${who}`
  const common = {
    code: 'error-answer' as const,
    reason: `HTTP ${failure.outcome}`,
    warning: workedAt === undefined && (restriction !== undefined || Number(failure.outcome) < 500),
    checked: ['the response came from the proxy, not from the application'],
    path: objectsOn(call, snapshot),
    evidence: [],
  }
  const [asking, backend] = [routeNamed(proxied.tlsSource, snapshot), podNamed(snapshot, proxied.backend)]
  if (asking && backend) {
    const suspect = routeField(asking, proxied.tlsSource!.field)
    return {
      ...common,
      origin: asking,
      failsAnyCaller: true,
      cause: prose`${titleOf(asking)} tells the proxy to connect to the backend with TLS, but ${nameOf(backend, snapshot)} speaks plain HTTP. So ${answers}.`,
      checked: undefined,
      suspects: [suspect],
      next: editStep(suspect, asking, snapshot, 'Use the same protocol in the route and in the backend'),
    }
  }
  if (route && outcome !== 'no-route')
    return {
      ...common,
      origin: route,
      cause: prose`${answers} for ${titleOf(route)}. The proxy's reason is ${code(reason)}.`,
      next: kubectl('describe', route, advice ?? "Read the route's rules and events"),
    }
  const why =
    outcome === 'no-route'
      ? prose`, because no rule matches host ${code(failure.host)} and path ${code(failure.path)}`
      : prose`. The proxy's reason is ${code(reason)}`
  const { nearest } = proxied
  const missed = leftOut ?? routeNamed(nearest?.source, snapshot)
  const field = leftOut ? omitted?.source.field : nearest && nearestRuleField(nearest)
  let miss: Prose = missed ? prose` The closest rule is in ${titleOf(missed)}, but ${nearest?.why}.` : ''
  if (leftOut) miss = prose` The proxy ignores ${titleOf(leftOut)}: ${literal(omitted?.reason ?? '')}.`
  const kinds = new Set(snapshot.sources.routes().map(({ source }) => source.kind.toLowerCase()))
  return {
    ...common,
    cause: prose`${answers}${why}.${miss}`,
    // A call that once worked has the change on its path as its suspect.
    ...(missed && field && workedAt === undefined && { suspects: [routeField(missed, field)], isSuspected: true }),
    next: listStep([...kinds].join() || 'ingress', '', 'Compare the request with the hosts and paths of the routes', {
      '-A': true,
    }),
  }
}
