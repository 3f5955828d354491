/** The annotations and ConfigMap keys of ingress-nginx 1.15, by what the simulation does with them. */
export interface NameTable {
  readonly simulated: string
  /** Not simulated, and able to restrict access. Ignoring one could expose a backend, so requests fail. */
  readonly protective: string
  readonly ignored: string
}

export const annotationNames: NameTable = {
  simulated: `affinity affinity-canary-behavior affinity-mode allowlist-source-range app-root auth-realm auth-secret
    auth-secret-type auth-type backend-protocol canary canary-by-cookie canary-by-header
    canary-by-header-pattern canary-by-header-value canary-weight canary-weight-total
    cors-allow-credentials cors-allow-headers cors-allow-methods cors-allow-origin cors-expose-headers
    cors-max-age custom-http-errors default-backend denylist-source-range disable-proxy-intercept-errors
    enable-access-log enable-cors force-ssl-redirect
    from-to-www-redirect limit-allowlist limit-burst-multiplier limit-connections limit-rpm limit-rps
    limit-whitelist permanent-redirect permanent-redirect-code preserve-trailing-slash proxy-body-size
    proxy-connect-timeout proxy-next-upstream proxy-next-upstream-timeout proxy-next-upstream-tries
    proxy-read-timeout proxy-send-timeout rewrite-target satisfy session-cookie-change-on-failure
    session-cookie-conditional-samesite-none session-cookie-domain session-cookie-expires
    session-cookie-max-age session-cookie-name session-cookie-path session-cookie-samesite
    session-cookie-secure ssl-redirect temporal-redirect temporal-redirect-code upstream-vhost use-regex
    whitelist-source-range x-forwarded-prefix`,
  protective: `auth-snippet auth-tls-match-cn auth-tls-secret auth-url configuration-snippet enable-modsecurity
    enable-owasp-core-rules modsecurity-snippet proxy-ssl-secret server-snippet ssl-passthrough`,
  ignored: `auth-always-set-cookie auth-cache-duration auth-cache-key auth-keepalive auth-keepalive-requests
    auth-keepalive-share-vars auth-keepalive-timeout auth-method auth-proxy-set-headers
    auth-request-redirect auth-response-headers auth-signin auth-signin-redirect-param auth-tls-error-page
    auth-tls-pass-certificate-to-upstream auth-tls-verify-client auth-tls-verify-depth
    client-body-buffer-size connection-proxy-header custom-headers
    enable-global-auth enable-opentelemetry enable-rewrite-log
    fastcgi-index fastcgi-params-configmap http2-push-preload limit-rate limit-rate-after load-balance
    mirror-host mirror-request-body mirror-target modsecurity-transaction-id opentelemetry-operation-name
    opentelemetry-trust-incoming-span proxy-buffer-size proxy-buffering proxy-buffers-number
    proxy-busy-buffers-size proxy-cookie-domain proxy-cookie-path proxy-http-version
    proxy-max-temp-file-size proxy-redirect-from proxy-redirect-to proxy-request-buffering
    proxy-ssl-ciphers proxy-ssl-name proxy-ssl-protocols proxy-ssl-server-name proxy-ssl-verify
    proxy-ssl-verify-depth relative-redirects server-alias service-upstream ssl-ciphers
    ssl-prefer-server-ciphers stream-snippet upstream-hash-by upstream-hash-by-subset
    upstream-hash-by-subset-size use-port-in-redirects`,
}

export const keyNames: NameTable = {
  simulated: `allow-cross-namespace-resources allow-snippet-annotations annotation-value-word-blocklist
    annotations-risk-level block-cidrs compute-full-forwarded-for custom-http-errors denylist-source-range
    disable-access-log disable-http-access-log disable-proxy-intercept-errors
    enable-access-log-for-default-backend enable-real-ip force-ssl-redirect
    forwarded-for-header hsts hsts-include-subdomains hsts-max-age hsts-preload http-redirect-code
    limit-conn-status-code limit-req-status-code no-auth-locations no-tls-redirect-locations
    preserve-trailing-slash proxy-body-size proxy-connect-timeout proxy-next-upstream
    proxy-next-upstream-timeout proxy-next-upstream-tries proxy-read-timeout proxy-real-ip-cidr
    proxy-send-timeout retry-non-idempotent skip-access-log-urls ssl-redirect strict-validate-path-type
    use-forwarded-headers whitelist-source-range`,
  protective: `block-referers block-user-agents enable-modsecurity enable-owasp-modsecurity-crs global-auth-url
    http-snippet location-snippet server-snippet`,
  ignored: `access-log-params access-log-path add-headers allow-backend-server-header app-root bind-address
    brotli-level brotli-min-length brotli-types client-body-buffer-size client-body-timeout
    client-header-buffer-size client-header-timeout debug-connections default-type
    disable-ipv6 disable-ipv6-dns disable-stream-access-log
    enable-aio-write enable-auth-access-log enable-brotli enable-multi-accept enable-ocsp
    enable-opentelemetry enable-serial-reloads enable-syslog enable-underscores-in-headers error-log-level
    error-log-path forwarded-for-proxy-protocol-header forwarded-host-header generate-request-id
    geoip2-autoreload-in-minutes global-allowed-response-headers global-auth-always-set-cookie
    global-auth-cache-duration global-auth-cache-key global-auth-method global-auth-request-redirect
    global-auth-response-headers global-auth-signin global-auth-signin-redirect-param global-auth-snippet
    grpc-buffer-size-kb gzip-disable gzip-level gzip-min-length gzip-types hide-headers
    http-access-log-path http2-max-concurrent-streams http2-max-field-size http2-max-header-size
    http2-max-requests ignore-invalid-headers keep-alive keep-alive-requests large-client-header-buffers
    limit-conn-zone-variable limit-rate limit-rate-after load-balance log-format-escape-json
    log-format-escape-none log-format-stream log-format-upstream lua-shared-dicts main-snippet
    map-hash-bucket-size max-worker-connections max-worker-open-files modsecurity-snippet
    nginx-status-ipv4-whitelist nginx-status-ipv6-whitelist opentelemetry-config
    opentelemetry-operation-name opentelemetry-trust-incoming-span otel-max-export-batch-size
    otel-max-queuesize otel-sampler otel-sampler-parent-based otel-sampler-ratio
    otel-schedule-delay-millis otel-service-name otlp-collector-host otlp-collector-port
    proxy-add-original-uri-header proxy-buffer-size proxy-buffering proxy-buffers-number
    proxy-busy-buffers-size proxy-cookie-domain proxy-cookie-path proxy-headers-hash-bucket-size
    proxy-headers-hash-max-size proxy-http-version proxy-max-temp-file-size proxy-protocol-header-timeout
    proxy-redirect-from proxy-redirect-to proxy-request-buffering proxy-set-headers
    proxy-ssl-location-only proxy-stream-next-upstream proxy-stream-next-upstream-timeout
    proxy-stream-next-upstream-tries proxy-stream-responses proxy-stream-timeout relative-redirects
    reuse-port server-name-hash-bucket-size server-name-hash-max-size server-tokens service-upstream
    ssl-buffer-size ssl-ciphers ssl-dh-param ssl-early-data ssl-ecdh-curve ssl-protocols
    ssl-reject-handshake ssl-session-cache ssl-session-cache-size ssl-session-ticket-key
    ssl-session-tickets ssl-session-timeout stream-access-log-path stream-snippet syslog-host syslog-port
    upstream-hash-by upstream-hash-by-subset upstream-hash-by-subset-size upstream-keepalive-connections
    upstream-keepalive-requests upstream-keepalive-time upstream-keepalive-timeout use-geoip2 use-gzip
    use-http2 use-port-in-redirects use-proxy-protocol variables-hash-bucket-size variables-hash-max-size
    worker-cpu-affinity worker-processes worker-shutdown-timeout`,
}
