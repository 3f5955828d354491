/** Reads Traefik's static configuration, and sorts its options into simulated and not simulated. */
import { parse as parseToml } from 'smol-toml'
import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { parseBool } from '../../api/machinery/go-strconv.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { parseDuration } from '../../api/machinery/time.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { openFlags, type Invocation } from '../shared/flags.ts'

export class ConfigurationError extends Error {}

export interface EntryPoint {
  readonly name: string
  readonly host: string
  readonly port: number
  /** Whether routers use TLS unless they say otherwise. */
  readonly tls: boolean
  /** Whether routers that name no entry point use it. */
  readonly isDefault: boolean
  /** An option that could protect its routes, and is not simulated. */
  readonly failingOption: string | undefined
}

const roots =
  'accesslog api certificatesresolvers configfile core entrypoints experimental global hostresolver hub log metrics ocsp pilot ping providers serverstransport spiffe tcpserverstransport tracing'.split(
    ' ',
  )

const simulated = [
  /^(?:accesslog|core\.defaultrulesyntax|api|api\.dashboard|api\.insecure|configfile|log|log\.format|log\.level|accesslog\.format)$/,
  /^(?:ping|ping\.entrypoint|ping\.manualrouting|ping\.terminatingstatuscode|providers|entrypoints)$/,
  /^metrics(?:\.prometheus(?:\.entrypoint)?)?$/,
  /^entrypoints\.[^.]+(?:\.(?:address|asdefault|http|http\.tls|forwardedheaders\.(?:insecure|trustedips)))?$/,
  /^entrypoints\.[^.]+\.http\.redirections\.entrypoint\.(?:permanent|scheme|to)$/,
  /^entrypoints\.[^.]+\.transport\.lifecycle\.(?:gracetimeout|requestacceptgracetimeout)$/,
  /^providers\.kubernetes(?:crd|ingress)(?:\.(?:labelselector|namespaces))?$/,
  /^providers\.kubernetesgateway(?:\.labelselector)?$/,
  /^providers\.kubernetes(?:crd|ingress)\.(?:allowemptyservices|allowexternalnameservices|ingressclass)$/,
  /^(?:providers\.kubernetescrd\.allowcrossnamespace|serverstransport\.insecureskipverify)$/,
  /^providers\.kubernetesingress\.(?:disableclusterscoperesources|disableingressclasslookup|strictprefixmatching)$/,
  /^providers\.kubernetesingress\.ingressendpoint\.(?:hostname|ip|publishedservice)$/,
  /^providers\.kubernetesgateway\.statusaddress\.(?:hostname|ip|service\.name|service\.namespace)$/,
  /^entrypoints\.[^.]+\.http\.middlewares=$/,
  // These have no effect in a lab.
  /^(?:global\.(?:checknewversion|sendanonymoususage)|log\.nocolor|experimental\.kubernetesgateway)$/,
  /^accesslog\.fields\.(?:defaultmode=keep|headers\.defaultmode=drop)$/,
]
const protecting = /^(?:http\.(?:middlewares|tls\.options|encodedcharacters|underscoreheadersstrategy)|proxyprotocol)/
const otherProviders =
  /^providers\.(?!kubernetes(?:crd|ingress|gateway)(?:\.|$)|providersthrottleduration|precedence)[^.]+/

function flatten(value: unknown, path: string, into: Map<string, string>): void {
  if (!isObject(value)) into.set(path, Array.isArray(value) ? value.join() : String(value ?? true))
  else if (path && Object.keys(value).length === 0) into.set(path, 'true')
  else for (const [name, each] of Object.entries(value)) flatten(each, path ? `${path}.${name}` : name, into)
}

function readFlags(invocation: Invocation): Map<string, string> {
  const { flags, args } = openFlags(invocation)
  const stray = args[args[0] === 'healthcheck' ? 1 : 0]
  if (stray !== undefined) throw new ConfigurationError(`command not found: ${stray}`)
  return new Map([...flags].map(([name, value]) => [name.slice(2), value]))
}

type Host = Invocation &
  Pick<ProcessContext, 'env' | 'path'> & { readonly files: Pick<ProcessContext['files'], 'readText'> }

/** As in Traefik, the first source that exists is the only one: a file, then flags, then the environment. */
function readOptions(context: Host): [source: string, options: Map<string, string>] {
  const flags = readFlags(context)
  const named = [...flags].find(([name]) => name.toLowerCase() === 'configfile')?.[1]
  const usual = ['/etc/traefik', `${context.env.get('HOME') ?? ''}/.config`, '.'].flatMap((folder) =>
    ['toml', 'yaml', 'yml'].map((extension) => `${folder}/traefik.${extension}`),
  )
  for (const path of named ? [named, ...usual] : usual) {
    const text = ifReadable(() => context.files.readText(context.path(path)))?.replace(/^\uFEFF/, '')
    if (text === undefined) continue
    const options = new Map<string, string>()
    try {
      const parsed = (/\.toml$/i.test(path) ? parseToml(text) : parseYaml(text)) ?? {}
      if (!isObject(parsed)) throw new Error(`${path} is not a mapping`)
      flatten(parsed, '', options)
    } catch (error) {
      throw new ConfigurationError((error as Error).message)
    }
    return ['file', options]
  }
  if (flags.size > 0) return ['flags', flags]
  // Service links such as TRAEFIK_PORT name no option, and Traefik skips them.
  const variables = [...context.env]
    .filter(([name]) => name.startsWith('TRAEFIK_') && roots.includes(name.split('_')[1]!.toLowerCase()))
    .filter(([name]) => !/_(?:SERVICE_(?:HOST|PORT)|PORT(?:_\d|$))/.test(name))
    .map(([name, value]) => [name.slice('TRAEFIK_'.length).toLowerCase().replaceAll('_', '.'), value] as const)
  return ['environment variables', new Map(variables)]
}

export class StaticConfiguration {
  readonly entryPoints: readonly EntryPoint[]
  /** The options that are set and not simulated, in lower case. */
  readonly notSimulated: readonly string[]
  /** The enabled providers that are not simulated, such as `providers.file`. */
  readonly otherProviders: readonly string[]
  readonly #options = new Map<string, string>()

  /** Throws ConfigurationError. */
  constructor(context: Host) {
    const [source, options] = readOptions(context)
    const names = new Map<string, string>()
    for (const [name, value] of options) {
      const [root, entryPoint] = name.split('.') as [string, string?]
      if (!roots.includes(root.toLowerCase()))
        throw new ConfigurationError(`failed to decode configuration from ${source}: field not found, node: ${root}`)
      if (root.toLowerCase() === 'entrypoints' && entryPoint) names.set(entryPoint.toLowerCase(), entryPoint)
      this.#options.set(name.toLowerCase(), value)
    }
    const unknown = [...this.#options]
      .filter(([name, value]) => !simulated.some((each) => each.test(name) || each.test(`${name}=${value}`)))
      .map(([name]) => name)
      .filter((name) => !otherProviders.test(name) || this.isOn(otherProviders.exec(name)![0]))
    this.otherProviders = [...new Set(unknown.flatMap((name) => otherProviders.exec(name)?.[0] ?? []))]
    this.notSimulated = unknown.filter((name) => !otherProviders.test(name))
    if (![...names.keys()].some((name) => name !== 'traefik')) this.#addEntryPoint(names, 'http', ':80')
    if (
      this.isOn('api.insecure') ||
      this.servedOn('ping') === 'traefik' ||
      this.servedOn('metrics.prometheus') === 'traefik'
    )
      this.#addEntryPoint(names, 'traefik', ':8080')
    const defaults = [...names.keys()].filter((name) => this.isOn(`entrypoints.${name}.asdefault`))
    this.entryPoints = [...names].flatMap(([key, name]) => this.#entryPoint(key, name, defaults) ?? [])
  }

  text(name: string): string | undefined {
    return this.#options.get(name.toLowerCase())
  }

  list(name: string): string[] {
    return (this.text(name) ?? '')
      .split(',')
      .map((each) => each.trim())
      .filter(Boolean)
  }

  /** A bare number means seconds. */
  durationMs(name: string, otherwise: number): number {
    const text = this.text(name) ?? ''
    return (/^\d+$/.test(text) ? Number(text) * 1000 : parseDuration(text)) ?? otherwise
  }

  /** Whether a switch is true, or a section is present. */
  isOn(name: string): boolean {
    const value = this.text(name)
    if (value !== undefined) return parseBool(value) ?? true
    return [...this.#options.keys()].some((each) => each.startsWith(`${name.toLowerCase()}.`))
  }

  /** The entry point of the ping or metrics page, if it is enabled. */
  servedOn(page: 'ping' | 'metrics.prometheus'): string | undefined {
    if (!this.isOn(page) || this.isOn(`${page}.manualrouting`)) return undefined
    return this.text(`${page}.entrypoint`) ?? 'traefik'
  }

  #addEntryPoint(names: Map<string, string>, name: string, address: string): void {
    names.set(name, name)
    if (!this.text(`entrypoints.${name}.address`)) this.#options.set(`entrypoints.${name}.address`, address)
  }

  /** Returns undefined for UDP, which only routes that are not simulated use. */
  #entryPoint(key: string, name: string, defaults: readonly string[]): EntryPoint | undefined {
    const prefix = `entrypoints.${key}.`
    const address = this.text(`${prefix}address`) ?? ''
    const [, host, port, protocol] = /^\[?(.*?)\]?:(\d{1,5})(?:\/(tcp|udp))?$/i.exec(address) ?? []
    if (host === undefined || Number(port) > 65_535)
      throw new ConfigurationError(
        `error while building entryPoint ${name}: building listener: error opening listener: listen tcp: address ${address}: ${address.includes(':') ? 'invalid port' : 'missing port in address'}`,
      )
    if (protocol?.toLowerCase() === 'udp') return undefined
    return {
      name,
      host,
      port: Number(port),
      tls: this.isOn(`${prefix}http.tls`),
      isDefault: defaults.length > 0 ? defaults.includes(key) : key !== 'traefik',
      failingOption: this.notSimulated.find(
        (each) => each.startsWith(prefix) && protecting.test(each.slice(prefix.length)),
      ),
    }
  }
}
