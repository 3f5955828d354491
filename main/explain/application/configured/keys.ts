/** What the name of a variable, a flag or a key says about its value. */

/** `DB_HOST`, `db.host` and `dbHost` all give `db host`. A trailing index is left out. */
export const wordsOf = (key: string): string =>
  key
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[^a-z\d]+/g, ' ')
    .replace(/[ \d]+$/, '')
    .trim()

const hostEnding = /(?:host|host ?name|addr|address|addresse|endpoint|url|fqdn|\buri|\bdsn)s?(?: list)?$/
const serverEnding =
  /(?:server|\bservice|\bsvc|upstream|backend|broker|\btarget|\bnode|\bseed|\bpeer|\bmaster|\bprimary|\bconnect|\bconnection|connection ?string|bootstrap|gateway|\bproxy|\bpass|replicaof|slaveof|\bjoin|contact point|\bremote|forward|\bquorum|\bip|\bdomain)s?(?: list)?$/

/** The value says who the workload is, who may call it, or where a browser goes. */
const notDialed =
  /\b(?:no proxy|non proxy|origins?|cors|csp|csrf|allowed|allow ?list|white ?list|trusted|advertised?|announce|listen|listeners?|bind|server name|server alias|virtual host|vhosts?|set header|add header|audiences?|redirect|callback|referr?ers?|sans?|dns names|common name|sni|schema location|xmlns)\b/

/** The value is a name of something else, which may happen to be a Service's. */
const namesOther =
  /(?:\b(?:user|username|password|passwd|pwd|secret|token|key|name|id|type|kind|driver|dialect|engine|vendor|provider|mode|profiles?|role|schema|topic|queue|bucket|index|prefix|path|dir|file|version|tag|namespace|app|job|env|tenant|exporter|labels?|annotations?|description|regex|image|repository)|dbname|\b(?:dd|otel|k|apm|log) service|\b(?:cache|session|storage|result|auth|queue) backend)$/

/**
 * - `host`: the value is an address, also if it is only a short name.
 * - `server`: a short name is an address if a Service has it.
 * - `other`: a short name is no address.
 * - `never`: not even a URL is dialed.
 */
export type KeyRole = 'host' | 'server' | 'neutral' | 'other' | 'never'

export function roleOf(words: string): KeyRole {
  if (notDialed.test(words)) return 'never'
  if (hostEnding.test(words)) return 'host'
  if (/\b(?:proxy|grpc|fastcgi|uwsgi|scgi|memcached) pass$/.test(words)) return 'host'
  if (namesOther.test(words) || /\bpass$/.test(words)) return 'other'
  return serverEnding.test(words) ? 'server' : 'neutral'
}

/** As in `REDIS=redis-master` and `CART_SERVICE_NAME=cart`. */
export function isNamedAfter(words: string, host: string): boolean {
  const last = /(\w+)(?: (?:service|svc) name)?$/.exec(words)?.[1] ?? ''
  const parts = host.split('-')
  // `DB=db` is as likely a database's name.
  if (/^(?:db|database|name|app|service|cluster)$/.test(last)) return false
  return parts.includes(last)
}

export const isTelemetry = (words: string): boolean =>
  /\b(?:otel|otlp|opentelemetry|jaeger|zipkin|statsd|dogstatsd|trace|traces|tracing|telemetry|collector|apm|sentry)\b/.test(
    words,
  )

/** The members of the workload's own cluster. */
export const isPeerList = (words: string): boolean =>
  /\b(?:seeds?|peers?|join|gossip|voters|initial cluster|cluster master hosts|initial master nodes)\b/.test(words)

/** A page that people open, or the address under which the workload itself is published. */
export const isLink = (words: string): boolean =>
  /\b(?:public|site|website|root|home|homepage|docs?|documentation|help|support|logo|icon|link|href|src|front ?end|ui|issuer|domain|ingress|runbook|external (?:url|host|hostname))\b|^(?:(?:app|base|server|web) )?(?:base )?(?:url|hostname)$/.test(
    words,
  )

/** `DB_HOST` and `DB_PORT` have the same one. */
export const stemOf = (words: string): string =>
  words
    .replace(hostEnding, '')
    .replace(/(?:port(?: number)?|server)$/, '')
    .trim()
