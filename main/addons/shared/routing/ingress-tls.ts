import type { Ingress } from '../../../api/generated/types.ts'

const redirectAnnotation = 'nginx.ingress.kubernetes.io/ssl-redirect'

/** The TLS Secret for a host, from the Ingresses' `tls` sections. An exact host wins over a wildcard. */
export function tlsSecretOf(
  ingresses: readonly Ingress[],
  serverName: string,
): { readonly namespace: string; readonly name: string } | undefined {
  const name = serverName.toLowerCase()
  const wildcard = `*${name.slice(name.indexOf('.') >>> 0)}`
  for (const wanted of [name, wildcard]) {
    for (const { metadata, spec } of ingresses) {
      const found = spec?.tls?.find(
        ({ hosts = [], secretName }) => secretName && hosts.some((host) => host.toLowerCase() === wanted),
      )
      if (found) return { namespace: metadata.namespace ?? '', name: found.secretName! }
    }
  }
  return undefined
}

/**
 * Whether HTTP requests for a host are redirected to HTTPS: its Ingress has a TLS Secret for it, and does not disable
 * ssl-redirect.
 */
export function redirectsToTls(ingresses: readonly Ingress[], host: string): boolean {
  const name = host.toLowerCase().replace(/:\d+$/, '')
  return ingresses.some(
    (ingress) =>
      ingress.metadata.annotations?.[redirectAnnotation] !== 'false' &&
      ingress.spec?.rules?.some((rule) => rule.host === name) === true &&
      tlsSecretOf([ingress], name) !== undefined,
  )
}
