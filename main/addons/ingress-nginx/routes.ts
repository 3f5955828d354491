import { perlPattern } from '../../api/machinery/linear-regexp.ts'
import type { Ingress, IngressBackend, IngressClass, IngressServiceBackend } from '../../api/generated/types.ts'
import { compareBytes } from '../../api/machinery/go-text.ts'

const rewriteAnnotation = 'nginx.ingress.kubernetes.io/rewrite-target'
const regexAnnotation = 'nginx.ingress.kubernetes.io/use-regex'
const protocolAnnotation = 'nginx.ingress.kubernetes.io/backend-protocol'
const classAnnotation = 'kubernetes.io/ingress.class'

/** The backend for one host and path. */
export interface IngressRoute {
  readonly namespace: string
  readonly ingress: string
  readonly path: string
  readonly kind: 'exact' | 'prefix' | 'text' | 'regex'
  readonly backend: IngressServiceBackend | undefined
  readonly pattern?: RegExp
  /** Whether the backend uses TLS. */
  readonly secure?: boolean
  /** The rewrite target, in which `$1` is the first capture group. */
  readonly rewrite?: string
}

/** Routes by host, in the order in which nginx tries them. The host `''` is the catch-all. */
export type IngressTable = ReadonlyMap<string, readonly IngressRoute[]>

/**
 * Whether this controller serves an Ingress: by its IngressClass, the legacy annotation, or `withoutClass` if it has
 * neither.
 */
export function isServedIngress(
  ingress: Ingress,
  classes: readonly IngressClass[],
  controller: string,
  className: string,
  withoutClass: boolean,
): boolean {
  const annotated = ingress.metadata.annotations?.[classAnnotation]
  if (annotated !== undefined) return annotated === className
  const named = ingress.spec?.ingressClassName
  if (named === undefined) return withoutClass
  return classes.some((each) => each.metadata.name === named && each.spec?.controller === controller)
}

/**
 * Builds the route table. As in ingress-nginx, the oldest Ingress wins a duplicate host and path. An Ingress's default
 * backend serves unmatched paths of its hosts or, if it has no rules, all unmatched requests. Pure.
 */
export function routeTable(ingresses: readonly Ingress[]): IngressTable {
  const table = new Map<string, Map<string, IngressRoute>>()
  const put = (host: string, route: IngressRoute): void => {
    let routes = table.get(host)
    if (!routes) table.set(host, (routes = new Map()))
    const key = `${route.kind === 'exact' ? '=' : ''}${route.path}`
    if (!routes.has(key)) routes.set(key, route)
  }
  const age = (ingress: Ingress): string =>
    `${ingress.metadata.creationTimestamp ?? ''} ${ingress.metadata.namespace}/${ingress.metadata.name}`
  const oldestFirst = [...ingresses].sort((a, b) => compareBytes(age(a), age(b)))
  for (const ingress of oldestFirst) {
    const { annotations = {}, namespace = '', name } = ingress.metadata
    const rewrite = annotations[rewriteAnnotation]
    const secure = /^(https|grpcs)$/i.test(annotations[protocolAnnotation] ?? '') ? { secure: true } : {}
    const regular = annotations[regexAnnotation] === 'true' || (rewrite !== undefined && /\$\d/.test(rewrite))
    for (const rule of ingress.spec?.rules ?? []) {
      for (const { path = '/', pathType, backend } of rule.http?.paths ?? []) {
        const kind =
          pathType === 'Exact'
            ? 'exact'
            : regular && pathType === 'ImplementationSpecific'
              ? 'regex'
              : pathType === 'Prefix'
                ? 'prefix'
                : 'text'
        put(rule.host ?? '', {
          namespace,
          ingress: name,
          path: path === '' ? '/' : path,
          kind,
          backend: backend.service,
          ...(kind === 'regex' ? { pattern: patternOf(path) } : {}),
          ...(rewrite === undefined ? {} : { rewrite }),
          ...secure,
        })
      }
    }
  }
  for (const ingress of oldestFirst) {
    const fallback: IngressBackend | undefined = ingress.spec?.defaultBackend
    if (!fallback) continue
    const hosts = new Set((ingress.spec?.rules ?? []).map((rule) => rule.host ?? ''))
    for (const host of hosts.size > 0 ? hosts : [''])
      put(host, {
        namespace: ingress.metadata.namespace ?? '',
        ingress: ingress.metadata.name,
        path: '/',
        kind: 'prefix',
        backend: fallback.service,
      })
  }
  return new Map([...table].map(([host, routes]) => [host, [...routes.values()].sort(byPrecedence)]))
}

/** A path that is not a valid regular expression matches literally. */
function patternOf(path: string): RegExp {
  try {
    return perlPattern(`^${path}`, 'i')
  } catch {
    return new RegExp(`^${path.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}`, 'i')
  }
}

function byPrecedence(a: IngressRoute, b: IngressRoute): number {
  return Number(b.kind === 'exact') - Number(a.kind === 'exact') || b.path.length - a.path.length
}

/** Finds a request's route by exact host, then wildcard host, then the catch-all. Undefined if none matches. */
export function routeOf(table: IngressTable, host: string, path: string): IngressRoute | undefined {
  const name = host.toLowerCase().replace(/:\d+$/, '')
  const routes = table.get(name) ?? table.get(`*${name.slice(name.indexOf('.') >>> 0)}`) ?? table.get('')
  return routes?.find((route) => serves(route, path))
}

function serves({ kind, path, pattern }: IngressRoute, requested: string): boolean {
  switch (kind) {
    case 'exact':
      return requested === path
    case 'text':
      return requested.startsWith(path)
    case 'regex':
      return pattern!.test(requested)
    case 'prefix': {
      const prefix = path.endsWith('/') ? path.slice(0, -1) : path
      return requested === prefix || requested.startsWith(`${prefix}/`)
    }
  }
}

/** The path to send to the backend. `path` must not include the query. */
export function rewritten(route: IngressRoute, path: string): string {
  const { rewrite, pattern } = route
  if (rewrite === undefined) return path
  const caught = pattern?.exec(path)
  return rewrite.replace(/\$(\d)/g, (_, index: string) => caught?.[Number(index)] ?? '')
}
