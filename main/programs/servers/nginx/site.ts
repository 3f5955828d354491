import type { Note } from '../../../kernel/not-simulated.ts'
import { allOf, ConfigError, configError, lastOf, type Blocks, type Directive } from './config.ts'
import { noteOf, notOpened } from './support.ts'
import { patternOf } from './values.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'

/** An nginx configuration, processed for serving requests. */
export interface Site {
  readonly servers: readonly VirtualServer[]
  readonly main: readonly Directive[]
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
    readonly proxyProtocol: boolean
  }[]
  readonly names: readonly string[]
  /** The names that are regular expressions. */
  readonly patterns: readonly Pattern[]
  readonly block: readonly Directive[]
  readonly locations: readonly Location[]
}

export interface Location {
  /**
   * The location modifier: '' (prefix), '^~' (prefix, skips regexes), '=' (exact), '~' or '~*' (regex), '@' (named).
   */
  readonly match: '' | '^~' | '=' | '~' | '~*' | '@'
  readonly path: string
  readonly pattern: Pattern | undefined
  readonly block: readonly Directive[]
  /** Its block, and those that it inherits from. */
  readonly blocks: Blocks
  readonly parent: Location | undefined
  readonly nested: readonly Location[]
}

/** Builds a Site from parsed directives, and adds to `notes`. Throws ConfigError. */
export function readSite(main: readonly Directive[], notes: Note[]): Site {
  const http = lastOf(main, 'http')?.block ?? []
  const workers = lastOf(main, 'worker_processes')?.words[0]
  const defaults = new Set<string>()
  const servers = allOf(http, 'server').map((server) => readServer(server, http, defaults, notes))
  if (!lastOf(main, 'events')) throw new ConfigError(`no "events" section in configuration`)
  return {
    servers,
    main,
    http,
    workerProcesses: workers === undefined ? 1 : workers === 'auto' ? 'auto' : Number(workers),
    pidFile: lastOf(main, 'pid')?.words[0] ?? '/run/nginx.pid',
    bodyFolder: lastOf(http, 'client_body_temp_path')?.words[0] ?? '/var/cache/nginx/client_temp',
  }
}

const listenParameter =
  /^(?:default|default_server|ssl|http2|proxy_protocol|bind|deferred|reuseport|(?:backlog|rcvbuf|sndbuf|fastopen|so_keepalive|ipv6only)=.+)$/

function readListen(listen: Directive): VirtualServer['ports'][number] {
  const [word = '', ...parameters] = listen.words
  const [, host = '*', given = '80'] =
    /^(?:(\[[^\]]*\]|[^:]+):)?(\d+)$/.exec(word) ?? /^(.*?)(?::([^\]]*))?$/.exec(word)!
  const port = Number(given)
  if (!(port >= 1 && port <= 65_535)) throw configError(`invalid port in "${word}" of the "listen" directive`, listen)
  const invalid = parameters.find((each) => !listenParameter.test(each))
  if (invalid !== undefined) throw configError(`invalid parameter "${invalid}"`, listen)
  return {
    port,
    address: host === '0.0.0.0' || (host === '[::]' && parameters.includes('ipv6only=off')) ? '*' : host,
    isDefault: parameters.includes('default_server') || parameters.includes('default'),
    ssl: parameters.includes('ssl'),
    http2: parameters.includes('http2'),
    proxyProtocol: parameters.includes('proxy_protocol'),
  }
}

function readServer(
  server: Directive,
  http: readonly Directive[],
  defaults: Set<string>,
  notes: Note[],
): VirtualServer {
  const block = server.block ?? []
  const given = allOf(block, 'listen')
  const overTcp = given.filter(({ words }) => !words[0]!.startsWith('unix:') && !words.includes('quic'))
  const listens = given.length > 0 ? overTcp : [{ ...server, words: ['80'] }]
  const ports = listens.map(readListen)
  for (const [index, { address, port, isDefault }] of ports.entries()) {
    const shown = `${address === '*' ? '0.0.0.0' : address}:${port}`
    if (isDefault && defaults.has(shown)) throw configError(`a duplicate default server for ${shown}`, listens[index]!)
    if (isDefault) defaults.add(shown)
    // A wildcard listener serves both address families, so IPv6 is simulated only beside one.
    if (address.startsWith('[') && !ports.some((other) => other.port === port && !other.address.startsWith('[')))
      notes.push(noteOf('"listen" on an IPv6 address alone', notOpened, listens[index]!))
  }
  const naming = allOf(block, 'server_name')
  return {
    ports: ports.filter(({ address }) => !address.startsWith('[')),
    names: naming.flatMap(({ words }) => words.map((name) => name.toLowerCase())),
    patterns: naming.flatMap((each) =>
      each.words.filter((name) => name.startsWith('~')).map((name) => patternOf(each, name.slice(1), true)),
    ),
    block,
    locations: readLocations([block, http], undefined),
  }
}

function readLocations(outer: Blocks, parent: Location | undefined): Location[] {
  const seen = new Set<string>()
  return allOf(outer[0], 'location').map((directive) => {
    const [first = '', second] = directive.words
    const modifier = second === undefined ? (/^(?:=|~\*?|@)/.exec(first)?.[0] ?? '') : first
    if (second !== undefined && !/^(?:=|\^~|~\*?)$/.test(first))
      throw configError(`invalid location modifier "${first}"`, directive)
    const match = modifier as Location['match']
    const path = second ?? (match === '@' ? first : first.slice(match.length))
    const pattern = match.startsWith('~') ? patternOf(directive, path, match === '~*') : undefined
    const key = `${match === '='} ${path}`
    if (!pattern && seen.has(key)) throw configError(`duplicate location "${path}"`, directive)
    if (!pattern) seen.add(key)
    const block = directive.block ?? []
    const nested: Location[] = []
    const location = { match, path, pattern, block, blocks: [block, ...outer], parent, nested }
    nested.push(...readLocations(location.blocks, location))
    return location
  })
}

/**
 * Selects a port's server block by `server_name`: the exact name, the longest wildcard, the first regular expression,
 * or else the default server.
 */
export function pickServer(
  site: Site,
  port: number,
  host: string,
  matches = (pattern: Pattern, name: string): boolean => pattern.test(name),
): VirtualServer | undefined {
  const onPort = site.servers.filter((server) => server.ports.some((each) => each.port === port))
  if (onPort.length === 1 && onPort[0]!.patterns.length === 0) return onPort[0]
  const bare = host.replace(/\.?(?::\d+)?$/, '').toLowerCase()
  const labels = bare.split('.').slice(0, 128)
  const names = [
    bare,
    `.${bare}`,
    ...labels.slice(1).flatMap((_, at) => ['*.', '.'].map((star) => star + labels.slice(at + 1).join('.'))),
    ...labels.slice(1).map((_, at) => `${labels.slice(0, -at - 1).join('.')}.*`),
  ]
  return (
    names.map((name) => onPort.find((server) => server.names.includes(name))).find(Boolean) ??
    onPort.find((server) => server.patterns.some((pattern) => matches(pattern, bare))) ??
    onPort.find((server) => server.ports.some((each) => each.port === port && each.isDefault)) ??
    onPort[0]
  )
}

/**
 * Selects the location for a path: an exact match, else the first matching regex, else the longest prefix. A longest
 * prefix marked `^~` takes precedence over regexes.
 */
export function pickLocation(
  locations: readonly Location[],
  path: string,
  matches: (pattern: Pattern) => boolean,
): Location | undefined {
  let longest: Location | undefined
  for (const location of locations) {
    if (location.match === '=' && location.path === path) return location
    const isPrefix = (location.match === '' || location.match === '^~') && path.startsWith(location.path)
    if (isPrefix && location.path.length > (longest?.path.length ?? -1)) longest = location
  }
  const inner = longest && pickLocation(longest.nested, path, matches)
  if (inner?.pattern || inner?.match === '=' || longest?.match === '^~') return inner ?? longest
  const regex = locations.find(({ pattern }) => pattern && matches(pattern))
  return regex ? (pickLocation(regex.nested, path, matches) ?? regex) : (inner ?? longest)
}
