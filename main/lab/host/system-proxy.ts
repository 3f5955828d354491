/** Returns the proxies for a URL in the syntax of a PAC script's result, such as `PROXY host:3128; DIRECT`. */
export type ProxyResolver = (url: string) => Promise<string>

const schemes = new Map([
  ['PROXY', 'http'],
  ['HTTPS', 'https'],
  ['SOCKS', 'socks4'],
  ['SOCKS4', 'socks4'],
  ['SOCKS5', 'socks5'],
])

let resolver: ProxyResolver | undefined

/** Called by the desktop app, because only Electron can read the system's proxy settings and run their PAC script. */
export function useSystemProxy(resolve: ProxyResolver | undefined): void {
  resolver = resolve
}

/** The URL of the first supported proxy that the system's settings select. Undefined for a direct connection. */
export async function systemProxyFor(target: URL): Promise<string | undefined> {
  for (const entry of ((await resolver?.(target.href)) || 'DIRECT').split(';')) {
    const [type = '', address] = entry.trim().split(/\s+/)
    if (type === 'DIRECT') return undefined
    if (address && schemes.has(type)) return `${schemes.get(type)}://${address}`
  }
  throw Object.assign(new Error('proxy'), { code: "the system's proxy is not an HTTP, HTTPS or SOCKS proxy" })
}
