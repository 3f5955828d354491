import { allOf, ConfigError, lastOf, type Directive } from './config.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'

/** An nginx configuration, processed for serving requests. */
export interface Site {
  readonly servers: readonly VirtualServer[]
  readonly upstreams: ReadonlyMap<string, readonly string[]>
  /** The resolved IP addresses of each upstream host name, filled in when the configuration is loaded. */
  readonly addresses: Map<string, readonly string[]>
  readonly http: readonly Directive[]
  readonly workerProcesses: number | 'auto'
  readonly pidFile: string
  /** The temporary directory for request bodies (`client_body_temp_path`). */
  readonly bodyFolder: string
}

export interface VirtualServer {
  readonly ports: readonly {
    readonly port: number
    readonly address: string
    readonly isDefault: boolean
    readonly ssl: boolean
    readonly http2: boolean
  }[]
  readonly names: readonly string[]
  readonly block: readonly Directive[]
  readonly locations: readonly Location[]
}

export interface Location {
  /**
   * The location modifier: '' (prefix), '^~' (prefix, skips regexes), '=' (exact), '~' or '~*' (regex), '@' (named).
   */
  readonly match: '' | '^~' | '=' | '~' | '~*' | '@'
  readonly path: string
  readonly pattern: RegExp | undefined
  readonly block: readonly Directive[]
  readonly nested: readonly Location[]
}

/** Builds a Site from parsed directives. Throws ConfigError. */
export function readSite(directives: readonly Directive[], file: string): Site {
  if (!lastOf(directives, 'events')) throw new ConfigError(`no "events" section in configuration`)
  const http = lastOf(directives, 'http')?.block ?? []
  const upstreams = new Map<string, readonly string[]>()
  for (const upstream of allOf(http, 'upstream')) {
    const servers = allOf(upstream.block, 'server').map((server) => server.words[0] ?? '')
    if (servers.length === 0)
      throw new ConfigError(`no servers are inside upstream in ${upstream.file}:${upstream.line}`)
    upstreams.set(upstream.words[0] ?? '', servers)
  }
  const workers = lastOf(directives, 'worker_processes')?.words[0]
  return {
    servers: allOf(http, 'server').map((server) => readServer(server, file)),
    upstreams,
    addresses: new Map(),
    http,
    workerProcesses: workers === undefined ? 1 : workers === 'auto' ? 'auto' : Number(workers),
    pidFile: lastOf(directives, 'pid')?.words[0] ?? '/run/nginx.pid',
    bodyFolder: lastOf(http, 'client_body_temp_path')?.words[0] ?? '/var/cache/nginx/client_temp',
  }
}

function readServer(server: Directive, file: string): VirtualServer {
  const block = server.block ?? []
  const listens = allOf(block, 'listen')
  const ports = (listens.length > 0 ? listens : [{ ...server, words: ['80'] }]).flatMap((listen) => {
    const word = listen.words[0] ?? '80'
    if (word.startsWith('unix:')) return []
    const match =
      /^(?:(\[[^\]]*\]|[^:]+):)?(\d+)$/.exec(word) ??
      (/^\d+$/.test(word) ? [word, undefined, word] : /^[\w.*-]+$/.test(word) ? [word, word, '80'] : undefined)
    if (!match) throw new ConfigError(`invalid parameter "${word}" in ${listen.file}:${listen.line}`)
    // Skip IPv6 addresses: `[::]` would bind the same port twice, and one listener serves both address families.
    if (match[1]?.startsWith('[')) return match[1] === '[::]' ? [] : []
    const port = Number(match[2])
    if (port < 1 || port > 65_535)
      throw new ConfigError(`invalid port in "${word}" of the "listen" directive in ${listen.file}:${listen.line}`)
    const address = match[1] === undefined || match[1] === '*' || match[1] === '0.0.0.0' ? '*' : match[1]
    return [
      {
        port,
        address,
        isDefault: listen.words.includes('default_server'),
        ssl: listen.words.includes('ssl'),
        http2: listen.words.includes('http2'),
      },
    ]
  })
  return {
    ports,
    names: allOf(block, 'server_name').flatMap((each) => each.words),
    block,
    locations: readLocations(block, file),
  }
}

function readLocations(block: readonly Directive[], file: string): Location[] {
  return allOf(block, 'location').map((location) => {
    const [first = '', second] = location.words
    let match: Location['match'] = ''
    let path = first
    if (second !== undefined) {
      if (first !== '=' && first !== '^~' && first !== '~' && first !== '~*')
        throw new ConfigError(`invalid location modifier "${first}" in ${location.file}:${location.line}`)
      match = first
      path = second
    } else if (first.startsWith('@')) match = '@'
    let pattern: RegExp | undefined
    if (match === '~' || match === '~*') {
      try {
        pattern = new MeteredRegExp(path.replace(/\(\?P</g, '(?<'), match === '~*' ? 'i' : '')
      } catch {
        throw new ConfigError(`pcre2_compile() failed: error in pattern "${path}" in ${location.file}:${location.line}`)
      }
    }
    const inner = location.block ?? []
    return { match, path, pattern, block: inner, nested: readLocations(inner, file) }
  })
}

/** Selects the server block whose `server_name` matches the host on this port, or else the port's default server. */
export function pickServer(site: Site, port: number, host: string): VirtualServer | undefined {
  const bare = host.replace(/:\d+$/, '').toLowerCase()
  const onPort = site.servers.filter((server) => server.ports.some((each) => each.port === port))
  return (
    onPort.find((server) => server.names.includes(bare)) ??
    onPort.find((server) => server.names.some((name) => matchesName(name, bare))) ??
    onPort.find((server) => server.ports.some((each) => each.port === port && each.isDefault)) ??
    onPort[0]
  )
}

function matchesName(name: string, host: string): boolean {
  if (name.startsWith('*.')) return host.endsWith(name.slice(1))
  if (name.endsWith('.*')) return host.startsWith(name.slice(0, -1))
  if (name.startsWith('~')) return new MeteredRegExp(name.slice(1)).test(host)
  return false
}

/**
 * Selects the location for a path: an exact match, else the first matching regex, else the longest prefix. A longest
 * prefix marked `^~` takes precedence over regexes.
 */
export function pickLocation(
  locations: readonly Location[],
  path: string,
): { readonly location: Location; readonly captures: readonly string[] } | undefined {
  let longest: Location | undefined
  for (const location of locations) {
    if (location.match === '=' && location.path === path) return { location, captures: [] }
    if (
      (location.match === '' || location.match === '^~') &&
      path.startsWith(location.path) &&
      (!longest || location.path.length > longest.path.length)
    )
      longest = location
  }
  if (longest?.nested.length) {
    const inner = pickLocation(longest.nested, path)
    if (inner) return inner
  }
  if (longest?.match !== '^~') {
    for (const location of locations) {
      const found = location.pattern?.exec(path)
      if (found) return { location, captures: [...found] }
    }
  }
  return longest && { location: longest, captures: [] }
}
