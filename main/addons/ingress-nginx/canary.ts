import type { RouteBackend, RouteMatch, RouteRule } from '../../../preload/contract/topics/routing.ts'
import { patternOf } from '../shared/routing/matching.ts'
import { sourceOf } from './ingresses.ts'
import type { Report } from './inputs.ts'
import { labelBackend } from './logs.ts'
import type { Upstream } from './servers.ts'

/** The Lua balancer's choice between a backend and its canary: by header, then by cookie, then by weight. */
export function splitWithCanary(
  main: RouteBackend,
  { upstream, ingress }: NonNullable<Upstream['canary']>,
  report: Report,
): Pick<RouteRule, 'backends' | 'overrides'> {
  // The policy belongs to the upstream. It has none if a main Ingress named its Service first.
  const policy = upstream.owner.annotations.canary
  if (!policy) return { backends: [main] }
  const { total, header, headerValue, headerPattern, cookie } = policy
  const weight = Math.max(0, Math.min(policy.weight, total))
  const overrides: { match: RouteMatch; backend: number }[] = []
  const alwaysOrNever = (part: 'headers' | 'cookies', name: string): void => {
    for (const [backend, value] of ['never', 'always'].entries())
      overrides.push({ match: { [part]: [{ type: 'exact', name, value }] }, backend })
  }
  const name = header?.replaceAll('_', '-')
  if (name && headerValue)
    overrides.push({ match: { headers: [{ type: 'exact', name, value: headerValue }] }, backend: 1 })
  else if (name && headerPattern) {
    // With an invalid pattern, every request that has the header goes to the main backend.
    const [value, backend] = patternOf({}, headerPattern, 'none') ? [headerPattern, 1] : ['^', 0]
    if (backend === 0) report.error(`error when matching canary-by-header-pattern: '${headerPattern}'`)
    overrides.push({ match: { headers: [{ type: 'regex', anchor: 'none', name, value }] }, backend })
  } else if (name) alwaysOrNever('headers', name)
  if (cookie) alwaysOrNever('cookies', cookie)
  const stable = { ...main, weight: total - weight }
  const canary: RouteBackend = {
    service: upstream.service,
    weight,
    source: sourceOf(ingress.object),
    tls: main.tls,
    fallback: stable,
    noAffinity: ingress.annotations.legacyCanaryAffinity || undefined,
  }
  return { backends: [stable, labelBackend(canary, { alternative: upstream.name })], overrides }
}
