/** The annotations above the risk level Low, by level and by the name of their parser. */
const risky: Readonly<Record<string, string>>[] = [
  {
    Allowlist: 'allowlist-source-range whitelist-source-range',
    BasicDigestAuth: 'auth-realm auth-secret',
    Canary: 'canary-by-cookie canary-by-header canary-by-header-pattern canary-by-header-value',
    CertificateAuth: 'auth-tls-secret auth-tls-verify-client',
    CorsConfig: 'cors-allow-headers cors-allow-methods cors-allow-origin cors-expose-headers',
    CustomHeaders: 'custom-headers',
    Denylist: 'denylist-source-range',
    ExternalAuth: `auth-cache-duration auth-cache-key auth-proxy-set-headers auth-request-redirect auth-response-headers
      auth-signin-redirect-param`,
    FastCGI: 'fastcgi-index fastcgi-params-configmap',
    Opentelemetry: 'opentelemetry-operation-name',
    Proxy:
      'proxy-body-size proxy-cookie-domain proxy-cookie-path proxy-next-upstream proxy-redirect-from proxy-redirect-to',
    ProxySSL: 'proxy-ssl-ciphers proxy-ssl-secret',
    Redirect: 'permanent-redirect temporal-redirect',
    Rewrite: 'app-root force-ssl-redirect preserve-trailing-slash rewrite-target',
    SessionAffinity: `affinity-mode session-cookie-domain session-cookie-expires session-cookie-max-age session-cookie-name
      session-cookie-path`,
    XForwardedPrefix: 'x-forwarded-prefix',
  },
  {
    Aliases: 'server-alias',
    CertificateAuth: 'auth-tls-error-page auth-tls-match-cn',
    ExternalAuth: 'auth-signin auth-url',
    Mirror: 'mirror-host mirror-target',
    ModSecurity: 'modsecurity-transaction-id',
    ProxySSL: 'proxy-ssl-name',
    UpstreamHashBy: 'upstream-hash-by',
  },
  {
    ConfigurationSnippet: 'configuration-snippet',
    ExternalAuth: 'auth-snippet',
    ModSecurity: 'modsecurity-snippet',
    ServerSnippet: 'server-snippet',
    StreamSnippet: 'stream-snippet',
  },
]

/** The group of an annotation whose risk is above `level`. An unknown level counts as Low. */
export function riskyGroup(annotations: ReadonlyMap<string, string>, level: string): string | undefined {
  return risky
    .slice(['medium', 'high', 'critical'].indexOf(level.toLowerCase()) + 1)
    .flatMap((groups) => Object.entries(groups))
    .find(([, names]) => names.split(/\s+/).some((name) => annotations.has(name)))?.[0]
}
