import type { RouteTestResult } from '../../../../preload/contract/routing.ts'
import type { RouteListener, RouteRule, VirtualHost } from '../../../../preload/contract/topics/routing.ts'
import type { Call } from '../../../addons/shared/routing/dialect.ts'
import { hostMatches, mismatchOf, selectHosts, type Mismatch } from '../../../addons/shared/routing/matching.ts'
import { sourceText, undecided } from '../../../addons/shared/routing/router.ts'
import { hostMismatch, matchText, mismatchText } from '../../../addons/shared/routing/describe.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import type { Entry } from './entries.ts'
import { sourceKey, type RouteIndex } from './route-index.ts'
import { firstRequest, listRoutes, sourceOf, whyUnserved } from './route-objects.ts'

type Other = RouteTestResult['others'][number]
/** The lower, the more likely the user expected the rule to match. */
type Ranked = readonly [distance: number, why: string]

/** Every rule but the one that matched, with why it does not get the request. The closest come first. */
export function otherRules(index: RouteIndex, objects: ObjectCache, entry?: Entry, call?: Call): Other[] {
  const found = new Map<string, Other & { readonly distance: number }>()
  const add = (source: Other['source'], match: string, [distance, why]: Ranked): void => {
    const key = `${sourceKey(source)} ${source.field} ${match}`
    if (distance < (found.get(key)?.distance ?? Infinity)) found.set(key, { source, match, why, distance })
  }
  if (entry && call) {
    for (const listener of entry.listeners) {
      const tried = selectHosts(listener, call.host)
      for (const host of listener.hosts)
        for (const rule of host.rules)
          if (rule !== call.rule && !(call.rule && isSameRule(rule, call.rule)))
            add(
              rule.source,
              matchText(host.hostname || listener.hostname, rule.match),
              whyNot(call, listener, host, tried, rule),
            )
    }
  }
  const omitted = new Set<string>()
  for (const proxy of new Set(index.entries.map((each) => each.proxy)))
    for (const { source, reason, isUnlisted } of proxy.table.omitted ?? []) {
      if (isUnlisted) continue
      omitted.add(sourceKey(source))
      // Another proxy may serve what this one left out.
      if (proxy === entry?.proxy || index.placementsOf(source).length === 0)
        add(source, '', [3, `left out by ${proxy.dialect.name}: ${reason}`])
    }
  for (const route of listRoutes(objects)) {
    const source = sourceOf(route)
    const placements = index.placementsOf(source)
    if (placements.some((each) => each.entry === entry) || (placements.length === 0 && omitted.has(sourceKey(source))))
      continue
    const { host } = firstRequest(route)
    const distance = call && !hostMatches(host, call.host) ? 5 : 3
    const elsewhere = placements[0]?.entry.view
    const why = elsewhere
      ? `it is served at another entry point: ${elsewhere.gateway ? sourceText(elsewhere.gateway) : elsewhere.proxy}, ` +
        `${elsewhere.protocol} port ${elsewhere.port}`
      : `no proxy serves it: ${whyUnserved(route, objects)}`
    add(source, host ?? '', [distance, why])
  }
  return [...found.values()]
    .sort((a, b) => a.distance - b.distance)
    .map(({ source, match, why }) => ({ source, match, why }))
}

/** A controller repeats a rule for each of its hosts and listeners. */
function isSameRule(a: RouteRule, b: RouteRule): boolean {
  return (
    a.source.field !== undefined &&
    a.source.field === b.source.field &&
    sourceKey(a.source) === sourceKey(b.source) &&
    JSON.stringify(a.match) === JSON.stringify(b.match)
  )
}

function whyNot(call: Call, listener: RouteListener, host: VirtualHost, tried: VirtualHost[], rule: RouteRule): Ranked {
  if (!hostMatches(host.hostname, call.host, listener.wildcards)) return [4, hostMismatch(host.hostname, call.host)]
  if (!hostMatches(listener.hostname, call.host))
    return [4, `its listener ${listener.name} takes only ${listener.hostname}`]
  let mismatch: Mismatch | undefined
  try {
    mismatch = mismatchOf(rule.match, call, listener.wildcards)
  } catch (error) {
    return [0, undecided(error).text]
  }
  if (mismatch)
    return [mismatch.part === 'host' ? 4 : mismatch.part === 'path' ? 2 : 1, mismatchText(mismatch, rule.match, call)]
  if (listener !== call.listener)
    return [0, `it matches, but listener ${call.listener?.name} has a more specific host name and takes the request`]
  if (!tried.includes(host)) return [0, `it matches, but only the rules for the host ${tried[0]?.hostname} are tried`]
  const { source } = call.rule!
  return [0, `it matches too, but ${source.field ?? 'the rule'} of ${sourceText(source)} has precedence`]
}
