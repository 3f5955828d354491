import type { Transport, TransportRequest, TransportResponse } from '../transport.ts'

type Page = string | Partial<TransportResponse>
export type MockPage = Page | ((request: TransportRequest) => Page | Promise<Page>)

export interface MockInternet {
  readonly transport: Transport
  readonly sent: TransportRequest[]
  readonly resolved: string[]
  /** By host name; an empty list is an unknown name. Other names have one public address. */
  readonly addresses: Map<string, readonly string[]>
  offline: boolean
  verifiesCertificates: boolean
  proxy?: string
}

export const redirect = (location: string): Page => ({ status: 302, headers: { location } })

const failure = (code: string): Error => Object.assign(new Error(code), { code })

/** A resolver and servers for the gate that open no socket. `pages` are by URL. */
export function mockInternet(pages: Readonly<Record<string, MockPage>>): MockInternet {
  const internet: MockInternet = {
    sent: [],
    resolved: [],
    addresses: new Map(),
    offline: false,
    verifiesCertificates: true,
    transport: {
      proxyFor: async () => internet.proxy,
      verifiesCertificates: () => internet.verifiesCertificates,
      async resolve(hostname) {
        internet.resolved.push(hostname)
        const found = internet.addresses.get(hostname) ?? ['93.184.215.14']
        if (internet.offline || found.length === 0) throw failure(internet.offline ? 'EAI_AGAIN' : 'ENOTFOUND')
        return found
      },
      async send(request) {
        if (internet.offline) throw failure('ENETUNREACH')
        internet.sent.push(request)
        const found = pages[request.url.href] ?? { status: 404 }
        const page = typeof found === 'function' ? await found(request) : found
        const response = typeof page === 'string' ? { body: [new TextEncoder().encode(page)] } : page
        return { status: 200, headers: {}, body: [], ...response }
      },
    },
  }
  return internet
}
