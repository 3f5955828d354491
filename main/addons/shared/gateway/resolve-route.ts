import { matchesSelector, selectorOf } from '../../../api/machinery/labels.ts'
import { LinearRegExp } from '../../../api/machinery/linear-regexp.ts'
import type { LabelSelector } from '../../../api/generated/types.ts'
import { overlap } from './hostnames.ts'
import type { GatewayImplementation } from './implementation.ts'
import type { BackendRef, Filter, HttpRoute, Reference, Rule } from './kinds.ts'
import { isProblem, notSimulated, unknownField, type Problem } from './problem.ts'
import type { ResolvedGateway, ResolvedListener } from './resolve-gateway.ts'
import { kindName, type GatewayResources, type ServiceBackend } from './resources.ts'

export interface ResolvedRule {
  readonly rule: Rule
  /** Why it answers with status 500. A refused rule keeps its requests, or a broader rule would serve them unprotected. */
  readonly refused: Problem | undefined
  /** False if a pattern is invalid, so that the rule can match nothing. */
  readonly canMatch: boolean
  readonly backends: readonly { readonly ref: BackendRef; readonly target: ServiceBackend | Problem }[]
  readonly mirrors: ReadonlyMap<Filter, ServiceBackend | Problem>
}

export interface ResolvedRoute {
  readonly route: HttpRoute
  readonly rules: readonly ResolvedRule[]
  /** Set if every rule is refused. */
  readonly refused: Problem | undefined
  /** Set if only some are. */
  readonly partlyRefused: Problem | undefined
  readonly unresolved: Problem | undefined
}

const ruleFields = ['name', 'matches', 'filters', 'backendRefs', 'timeouts']
const backendFilters = ['RequestHeaderModifier', 'ResponseHeaderModifier', 'URLRewrite']
const ruleFilters = [...backendFilters, 'RequestRedirect', 'RequestMirror', 'CORS']

export function resolveRoute(
  implementation: GatewayImplementation,
  resources: GatewayResources,
  route: HttpRoute,
): ResolvedRoute {
  const { spec } = route
  const ofRoute =
    unknownField(spec, 'HTTPRoute spec', ['parentRefs', 'hostnames', 'rules', 'useDefaultGateways']) ??
    ((spec.useDefaultGateways ?? 'None') === 'None' ? undefined : notSimulated('HTTPRoute spec.useDefaultGateways'))
  const rules = (spec.rules ?? []).map((rule): ResolvedRule => {
    const invalid = patternProblem(rule)
    const mirrors = (rule.filters ?? []).filter(({ requestMirror }) => requestMirror)
    return {
      rule,
      refused: ofRoute ?? invalid ?? ruleProblem(implementation, rule),
      canMatch: !invalid,
      backends: (rule.backendRefs ?? []).map((ref) => ({ ref, target: resources.backend(route, ref) })),
      mirrors: new Map(mirrors.map((each) => [each, resources.backend(route, each.requestMirror!.backendRef)])),
    }
  })
  const first = rules.findIndex(({ refused }) => refused)
  const problem = rules[first]?.refused
  const isWhole = rules.every(({ refused }) => refused)
  const targets = rules.flatMap(({ backends, mirrors }) => [
    ...backends.map(({ target }) => target),
    ...mirrors.values(),
  ])
  return {
    route,
    rules,
    refused: ofRoute ?? (isWhole ? problem : undefined),
    // The API requires this prefix.
    partlyRefused:
      problem && !isWhole
        ? { ...problem, message: `Dropped Rule spec.rules[${first}]: ${problem.message}` }
        : undefined,
    unresolved: targets.find(isProblem),
  }
}

function ruleProblem(implementation: GatewayImplementation, rule: Rule): Problem | undefined {
  const { filters = [], backendRefs = [] } = rule
  const ofBackends = backendRefs.flatMap((ref) => ref.filters ?? [])
  const all = [...filters, ...ofBackends]
  const extension = all.find(({ extensionRef }) => extensionRef)?.extensionRef
  if (extension) return notSimulated(`the filter ${kindName(extension)}`)
  const unsupported = all.find(({ type }) => implementation.unsupportedFilters?.includes(type))
  if (unsupported) return { reason: 'UnsupportedValue', message: `This controller has no ${unsupported.type} filter` }
  const other = filters.find(({ type }) => !ruleFilters.includes(type))
  if (other) return notSimulated(`the ${other.type} filter`)
  const ofBackend = ofBackends.find(({ type }) => !backendFilters.includes(type))
  if (ofBackend) return notSimulated(`the ${ofBackend.type} filter of a backendRef`)
  return unknownField(rule, 'HTTPRoute spec.rules', ruleFields) ?? implementation.ruleProblem?.(rule, all)
}

function patternProblem({ matches = [] }: Rule): Problem | undefined {
  for (const { path, headers = [], queryParams = [] } of matches) {
    for (const { type, value } of [path, ...headers, ...queryParams]) {
      try {
        if (type === 'RegularExpression') new LinearRegExp(value)
      } catch {
        return { reason: 'UnsupportedValue', message: `${JSON.stringify(value)} is not an RE2 regular expression` }
      }
    }
  }
  return undefined
}

/** The listeners that a route attaches to through one parent reference. */
export function attachment(
  resources: GatewayResources,
  { metadata, spec }: HttpRoute,
  ref: Reference,
  { gateway, listeners }: ResolvedGateway,
): ResolvedListener[] | Problem {
  const named = listeners.filter(
    ({ listener: { name, port } }) => (ref.sectionName ?? name) === name && (ref.port ?? port) === port,
  )
  if (named.length === 0) return { reason: 'NoMatchingParent', message: 'No listener has this name and port' }
  const allowed = named.filter(({ listener, takesHttpRoutes }) => {
    const { from = 'Same', selector } = listener.allowedRoutes?.namespaces ?? {}
    if (!takesHttpRoutes) return false
    if (from === 'Selector')
      return selects(selector, resources.namespaces.get(undefined, metadata.namespace!)?.metadata.labels)
    return from === 'All' || metadata.namespace === gateway.metadata.namespace
  })
  if (allowed.length === 0)
    return { reason: 'NotAllowedByListeners', message: "No listener's allowedRoutes admits this route" }
  const attached = allowed.filter(
    ({ listener }) => !spec.hostnames?.length || spec.hostnames.some((each) => overlap(listener.hostname, each)),
  )
  if (attached.length > 0) return attached
  return { reason: 'NoMatchingListenerHostname', message: "No listener serves this route's hostnames" }
}

/** An invalid selector selects nothing. */
export function selects(selector: LabelSelector | undefined, labels: Record<string, string> | undefined): boolean {
  try {
    return matchesSelector(selectorOf(selector), labels)
  } catch {
    return false
  }
}
