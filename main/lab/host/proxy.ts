import { BlockList, isIP } from 'node:net'

/**
 * The proxy URL that HTTPS_PROXY, HTTP_PROXY and NO_PROXY select for `target`, by the rules of Go programs such as
 * kubectl. Loopback is never proxied. The result may hold a password, and may not be a valid URL.
 */
export function proxyFor(target: URL, environment: NodeJS.ProcessEnv): string | undefined {
  const proxy = variable(environment, target.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY').trim()
  if (!proxy || bypassesProxy(target, environment)) return undefined
  return proxy.includes('://') ? proxy : `http://${proxy}`
}

/** Whether `target` is on loopback or listed in NO_PROXY. */
export function bypassesProxy(target: URL, environment: NodeJS.ProcessEnv): boolean {
  const host = unbracket(target.hostname)
  const port = target.port || (target.protocol === 'https:' ? '443' : '80')
  const exemptions = ['127.0.0.0/8', '::1', ...variable(environment, 'NO_PROXY').toLowerCase().split(',')]
  return host === 'localhost' || exemptions.some((entry) => exempts(entry.trim(), host, port))
}

function variable(environment: NodeJS.ProcessEnv, name: string): string {
  return environment[name] || environment[name.toLowerCase()] || ''
}

function exempts(entry: string, host: string, port: string): boolean {
  if (entry === '*') return true
  const [, network, bits] = /^(.+)\/(\d+)$/.exec(entry) ?? []
  if (network) return inSubnet(host, network, Number(bits))
  const [, named = entry, onlyPort = port] = /^(\[.+\]|[^:]+):(\d+)$/.exec(entry) ?? []
  const name = unbracket(named).replace(/^\*\./, '.')
  if (!name || onlyPort !== port) return false
  if (isIP(name)) return inSubnet(host, name, isIP(name) === 4 ? 32 : 128)
  if (isIP(host)) return false
  return name.startsWith('.') ? host.endsWith(name) : host === name || host.endsWith(`.${name}`)
}

function inSubnet(host: string, network: string, bits: number): boolean {
  const version = isIP(network)
  if (version === 0 || isIP(host) !== version || bits > (version === 4 ? 32 : 128)) return false
  const family = version === 4 ? 'ipv4' : 'ipv6'
  const subnet = new BlockList()
  subnet.addSubnet(network, bits, family)
  return subnet.check(host, family)
}

const unbracket = (host: string): string => host.replace(/^\[(.*)\]$/, '$1')
