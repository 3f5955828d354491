/** The route table that a controller gives its HTTP proxy. It is plain JSON, and never changes once it is built. */
export interface RouteTable {
  readonly listeners: readonly RouteListener[]
  /** What the controller saw and did not program. It routes no request. */
  readonly omitted?: readonly OmittedRoute[]
}

/** The object that something was built from. */
export interface RouteSource {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** Such as `spec.rules[0]`. */
  readonly field?: string
}

export interface OmittedRoute {
  readonly source: RouteSource
  /** Set if their requests may now match no rule. The empty name stands for every host. */
  readonly hosts?: readonly string[]
  /** The route test leaves this reason out, because it can say which controller the route is meant for. */
  readonly isUnlisted?: boolean
  /** A clause, such as `Ingress default/old defines the same host and path, and is older`. */
  readonly reason: string
}

/** Listeners may share a port and protocol. The one with the most specific host name then takes a request. */
export interface RouteListener {
  readonly name: string
  /** The port in the proxy's pod. */
  readonly port: number
  /** The port that clients use, if it differs. Redirects keep it. */
  readonly publicPort?: number
  readonly protocol: 'HTTP' | 'HTTPS'
  /** `*.` matches one or more labels. Without it, the listener takes every host. */
  readonly hostname?: string
  /** Its Gateway. */
  readonly source?: RouteSource
  /** Chosen by SNI: an exact name, then a wildcard, then the first without host names, then the dialect's default. */
  readonly certificates?: readonly RouteCertificate[]
  /** Whether `*.` in a virtual host matches one label (Ingress), or one or more (Gateway API). */
  readonly wildcards: 'label' | 'suffix'
  /** Whether less specific virtual hosts are tried when no rule of the most specific one matches. */
  readonly fallThrough: boolean
  readonly hosts: readonly VirtualHost[]
}

export interface RouteCertificate {
  /** `*.` matches one label. */
  readonly hostnames?: readonly string[]
  /** As `namespace/name`. */
  readonly secret: string
  /** PEM. Both are empty in a published table, and in an entry that selects the dialect's default. */
  readonly certificate: string
  readonly key: string
  /** In an entry that selects the default: the route whose TLS settings decided that. */
  readonly source?: RouteSource
}

export interface VirtualHost {
  /** In lower case, and unique in its listener. Empty for every host. */
  readonly hostname: string
  /** The first that matches wins. */
  readonly rules: readonly RouteRule[]
  /** They run before a rule's own, and also when no rule matches. */
  readonly filters?: readonly RouteFilter[]
}

export interface RouteRule {
  readonly source: RouteSource
  readonly match: RouteMatch
  /** They run in order, until one answers. Their response changes apply to every response, the proxy's own too. */
  readonly filters?: readonly RouteFilter[]
  /** Rules that share this array share its round robin. */
  readonly backends: readonly RouteBackend[]
  /** The first that matches chooses the backend with this index, whatever the weights: a canary by header or cookie. */
  readonly overrides?: readonly { readonly match: RouteMatch; readonly backend: number }[]
  readonly affinity?: CookieAffinity
  /** Each field overrides the dialect's. */
  readonly timeouts?: RouteTimeouts
  readonly retry?: RouteRetry
  /** The rule still matches, so that no other serves its requests, and fails every one before its filters run. */
  readonly refusal?: RouteRefusal
}

export interface RouteRefusal {
  /** A clause, such as `Middleware default/auth is not simulated`. */
  readonly reason: string
  /** False or absent if the user's configuration is at fault. */
  readonly notSimulated?: boolean
  /** The default is the dialect's. */
  readonly status?: number
}

/** Every condition must hold. */
export interface RouteMatch {
  /** For proxies that order rules across hosts. Wildcards are those of the listener. */
  readonly hostname?: string
  readonly path?: PathMatch
  readonly method?: string
  readonly headers?: readonly ValueMatch[]
  readonly query?: readonly ValueMatch[]
  readonly cookies?: readonly ValueMatch[]
}

export interface TextMatch {
  readonly type: string
  readonly value: string
  readonly ignoreCase?: boolean
  /** Where a regular expression must match. The default is `whole`. An invalid one matches nothing. */
  readonly anchor?: 'whole' | 'start' | 'none'
}

/** `prefix` compares whole segments, and `text-prefix` characters. */
export interface PathMatch extends TextMatch {
  readonly type: 'exact' | 'prefix' | 'text-prefix' | 'regex'
}

export interface ValueMatch extends TextMatch {
  readonly type: 'exact' | 'regex'
  readonly name: string
}

export interface ServicePortRef {
  readonly namespace: string
  readonly name: string
  /** The Service port's number or name. */
  readonly port: number | string
}

export interface RouteBackend {
  readonly service: ServicePortRef
  readonly weight: number
  /** The object that added it, if that is not the rule's: a canary Ingress. */
  readonly source?: RouteSource
  /** They run after the rule's. */
  readonly filters?: readonly RouteFilter[]
  /** The proxy connects with TLS, and does not verify the certificate. `source` is the field that asks for it. */
  readonly tls?: { readonly serverName?: string; readonly source?: RouteSource }
  /** The proxy connects to the cluster IP, and not to endpoints. */
  readonly viaClusterIp?: boolean
  /** Takes the requests while the Service has no ready endpoints. */
  readonly fallback?: RouteBackend
  /** The rule's affinity does not apply to it. */
  readonly noAffinity?: boolean
  /** Its share of the requests fails. */
  readonly refusal?: RouteRefusal
}

export interface CookieAffinity {
  readonly cookie: string
  /** What follows the value in Set-Cookie, such as `Path=/; HttpOnly`. */
  readonly attributes: string
  /** Adds an Expires attribute. */
  readonly expiresSeconds?: number
  /** Whether the cookie also outranks overrides and weights. */
  readonly pinsBackend?: boolean
  /** The cookie is a key for consistent hashing, so that a new endpoint takes over a share of the sessions. */
  readonly rebalances?: boolean
  /** A retry goes to the session's endpoint again. */
  readonly staysOnFailure?: boolean
}

/** 0 is no limit. */
export interface RouteTimeouts {
  /** For all tries together. */
  readonly requestMs?: number
  /** For one try, until its response. */
  readonly tryMs?: number
  readonly connectMs?: number
}

export type UpstreamFailure = 'connect-failure' | 'connect-timeout' | 'reset' | 'timeout' | 'dns' | 'tls'

export interface RouteRetry {
  /** Including the first. */
  readonly tries: number
  /** No try starts later than this after the request. */
  readonly withinMs?: number
  readonly on: readonly UpstreamFailure[]
  readonly statuses?: readonly number[]
  /** Whether POST, PATCH and LOCK are repeated after they were sent. */
  readonly nonIdempotent?: boolean
}

export interface HeaderChanges {
  readonly set?: readonly { readonly name: string; readonly value: string }[]
  readonly add?: readonly { readonly name: string; readonly value: string }[]
  readonly remove?: readonly string[]
}

export type PathChange =
  | { readonly type: 'full'; readonly value: string }
  /** Replaces the prefix that the rule matched. */
  | { readonly type: 'prefix'; readonly value: string }
  /** If the pattern is found, `value` replaces the whole path. `$1` is its first group, and `?` starts a query. */
  | { readonly type: 'regex'; readonly pattern: string; readonly ignoreCase?: boolean; readonly value: string }

export interface RedirectFilter {
  readonly type: 'redirect'
  readonly status: number
  /** The whole Location header. Without it, the other fields change the request's URL. */
  readonly location?: string
  readonly scheme?: string
  readonly hostname?: string
  /** The default is that of `scheme` if it is set, and otherwise the listener's public port. */
  readonly port?: number
  readonly path?: PathChange
}

export interface CorsFilter {
  readonly type: 'cors'
  /** `*`, or origins in which `*` stands for host labels. */
  readonly origins: readonly string[]
  /** Header values, such as `GET, PUT`. */
  readonly methods?: string
  readonly headers?: string
  readonly exposeHeaders?: string
  readonly credentials?: boolean
  readonly maxAgeSeconds?: number
  /**
   * As ingress-nginx: an allowed origin's OPTIONS is a preflight, all headers are always sent, `*` stays `*`, and in an
   * origin it stands for one label.
   */
  readonly unconditional?: boolean
}

/** A leaky bucket for each client address, as nginx's `limit_req` with `nodelay`. */
export interface RateLimitFilter {
  readonly type: 'rate-limit'
  /** Filters with the same zone share their buckets, which outlast the table. */
  readonly zone: string
  readonly requests: number
  readonly perSeconds: number
  readonly burst: number
  readonly status: number
  /** Addresses and CIDRs. */
  readonly exempt?: readonly string[]
}

export type RouteFilter = (
  | ({ readonly type: 'request-headers' } & HeaderChanges)
  | ({ readonly type: 'response-headers' } & HeaderChanges)
  | RedirectFilter
  | { readonly type: 'rewrite'; readonly hostname?: string; readonly path?: PathChange }
  | { readonly type: 'mirror'; readonly backend: RouteBackend; readonly percent?: number }
  | CorsFilter
  /** Addresses and CIDRs. `deny` is read first. With `allow`, all others are denied. */
  | { readonly type: 'source'; readonly allow?: readonly string[]; readonly deny?: readonly string[] }
  /** `users` has the htpasswd hash of each user. The hashes are empty in a published table. */
  | {
      readonly type: 'basic-auth'
      readonly realm: string
      readonly users: Readonly<Record<string, string>>
      /** Clients that pass these lists need no password. */
      readonly waivedFor?: { readonly allow?: readonly string[]; readonly deny?: readonly string[] }
    }
  | { readonly type: 'body-size'; readonly maxBytes: number }
  | RateLimitFilter
  | {
      readonly type: 'respond'
      readonly status: number
      readonly headers?: Readonly<Record<string, string>>
      /** The default is the dialect's page. */
      readonly body?: string
    }
  /** Runs the dialect's filter of this name. `description` is a clause for the window: `adds the HSTS header`. */
  | { readonly type: 'custom'; readonly name: string; readonly description: string; readonly settings?: unknown }
) & {
  /** The filter is skipped unless the client's request matches. */
  readonly when?: RouteMatch
}

/** What a proxy pod serves. */
export interface RoutesView extends RouteTable {
  /** Such as `ingress-nginx`. */
  readonly proxy: string
}
