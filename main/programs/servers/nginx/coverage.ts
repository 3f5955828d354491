/** Which requests depend on a directive that is not simulated. They fail, so that nothing is served unprotected. */
import { inheritedAll, setting } from './config.ts'
import type { Reply, Request } from './request.ts'
import { refusal, unsimulatedFeature } from './support.ts'

/** The stages of a request, in order. It reaches `proxy` or `file`, not both. */
type Phase = 'server' | 'location' | 'access' | 'content' | 'proxy' | 'file' | 'listing' | 'filter'

interface Coverage {
  readonly names: RegExp
  readonly phase: Phase
  /** Nested locations do not inherit it. */
  readonly local?: boolean
  readonly covers?: (request: Request, words: readonly string[], reply?: Reply) => boolean
}

const coverages: readonly Coverage[] = [
  { names: /^ssl_(?:crl|ocsp)$/, phase: 'server', covers: ({ exchange }) => Boolean(exchange.tls?.clientChain) },
  { names: /^ssl_reject_handshake$/, phase: 'server', covers: ({ exchange }) => exchange.tls !== undefined },
  { names: /^ssl$/, phase: 'server' },
  {
    names: /^max_headers$/,
    phase: 'server',
    covers: ({ exchange }, [limit]) => Object.keys(exchange.request.headers).length > Number(limit),
  },
  {
    names: /^limit_except$/,
    phase: 'location',
    local: true,
    covers: ({ method }, words) =>
      !words.map((word) => word.toUpperCase()).some((word) => word === method || (word === 'GET' && method === 'HEAD')),
  },
  { names: /^auth_request$/, phase: 'access' },
  { names: /^tunnel_pass$/, phase: 'content', covers: ({ method }) => method === 'CONNECT' },
  { names: /_pass$|^(?:empty_gif|flv|js_content|mp4|perl)$/, phase: 'content', local: true },
  {
    names: /^proxy_cookie_/,
    phase: 'filter',
    covers: ({ upstreamHeaders }) => Boolean(upstreamHeaders?.['set-cookie']),
  },
  { names: /^proxy_redirect$/, phase: 'filter', covers: ({ upstreamHeaders }) => Boolean(upstreamHeaders?.location) },
  {
    names: /^proxy_ssl_(?:crl|name|trusted_certificate)$/,
    phase: 'proxy',
    covers: ({ blocks }) => setting(blocks, 'proxy_ssl_verify') === 'on',
  },
  { names: /^proxy_/, phase: 'proxy' },
  {
    names: /^dav_methods$/,
    phase: 'file',
    covers: ({ method }, words) => words.some((word) => word.toUpperCase() === method),
  },
  { names: /^disable_symlinks$/, phase: 'file' },
  { names: /^random_index$/, phase: 'file', covers: ({ uri }) => uri.endsWith('/') },
  { names: /^autoindex_format$/, phase: 'listing' },
  {
    names: /^ssi$/,
    phase: 'filter',
    covers: (_, __, reply) => new TextDecoder().decode(reply?.body).includes('<!--#'),
  },
  // Any other directive covers every request of its block.
  { names: /^/, phase: 'location' },
]

/** Throws NotSimulatedError if a directive of this phase covers the request. */
export function requireSimulated(request: Request, current: Phase, reply?: Reply): void {
  for (const name of request.worker.unsimulated) {
    const { phase, local, covers } = coverages.find(({ names }) => names.test(name))!
    if (phase !== current) continue
    const blocks = local ? [request.blocks[0]!, request.location?.block ?? []] : request.blocks
    for (const directive of inheritedAll(blocks, name)) {
      const feature = unsimulatedFeature(directive)
      if (feature && (covers?.(request, directive.words, reply) ?? true)) throw refusal(feature, directive)
    }
  }
}
