import type { Ingress } from '../../api/generated/types.ts'
import type { HttpHandler, HttpResponse } from '../../kernel/http.ts'

const canaryAnnotation = 'nginx.ingress.kubernetes.io/canary'

interface Review {
  readonly apiVersion: string
  readonly kind: string
  readonly request: { readonly uid: string; readonly object: Ingress }
}

/**
 * ingress-nginx's admission webhook. `served` returns the controller's Ingresses, and `isServed` tests whether an
 * Ingress would be one of them.
 */
export function ingressAdmission(
  served: () => readonly Ingress[],
  isServed: (ingress: Ingress) => boolean,
): HttpHandler {
  return (exchange) => {
    const { apiVersion, kind, request } = bodyOf(exchange.request.body) as Review
    const problem = isServed(request.object) ? overlap(request.object, served()) : undefined
    const status =
      problem === undefined ? undefined : { status: 'Failure', code: 400, reason: 'BadRequest', message: problem }
    exchange.respond(
      json({
        apiVersion,
        kind,
        response: { uid: request.uid, allowed: problem === undefined, ...(status ? { status } : {}) },
      }),
    )
  }
}

/** An error message if another Ingress already defines the same host and path, unless one is a canary of the other. */
export function overlap(ingress: Ingress, others: readonly Ingress[]): string | undefined {
  const isCanary = (each: Ingress): boolean => each.metadata.annotations?.[canaryAnnotation] !== undefined
  for (const [host, path] of hostPathsOf(ingress)) {
    for (const other of others) {
      const { namespace, name } = other.metadata
      if (
        (namespace === ingress.metadata.namespace && name === ingress.metadata.name) ||
        isCanary(other) !== isCanary(ingress)
      )
        continue
      if (hostPathsOf(other).some(([otherHost, otherPath]) => otherHost === host && otherPath === path))
        return `host "${host}" and path "${path}" is already defined in ingress ${namespace}/${name}`
    }
  }
  return undefined
}

function hostPathsOf({ spec }: Ingress): [host: string, path: string][] {
  return (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? [])
      .filter(({ backend }) => backend.service)
      .map(({ path }): [string, string] => [host || '_', path || '/']),
  )
}

const bodyOf = (body: Uint8Array | object | undefined): unknown =>
  body instanceof Uint8Array ? JSON.parse(new TextDecoder().decode(body)) : body
const json = (value: object): HttpResponse => ({
  status: 200,
  headers: { 'content-type': 'application/json' },
  body: new TextEncoder().encode(JSON.stringify(value)),
})
