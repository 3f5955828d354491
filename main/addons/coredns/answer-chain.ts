import { parseDuration } from '../../api/machinery/time.ts'
import type { Clock } from '../../kernel/clock.ts'
import { answerCache } from './answer-cache.ts'
import { normalName, zoneOf, type Directive } from './corefile.ts'
import { forward, type ForwardParts } from './forward.ts'
import { hostsTable } from './hosts-table.ts'
import type { DnsQuestion, DnsReply } from '../../node/network/dns/message.ts'
import { answerFromCluster, type ClusterRecords } from './records.ts'
import { rewriting } from './rewrite.ts'
import { templates } from './template.ts'

export type DnsHandler = (question: DnsQuestion) => Promise<DnsReply>

/** The dependencies of CoreDNS plugins. */
export interface ChainParts extends ForwardParts {
  readonly clock: Clock
  /** The cluster's objects, created on first use. */
  readonly records: () => ClusterRecords & { readonly synced: () => boolean }
  readonly readText: (path: string) => string
}

/**
 * A CoreDNS plugin, which answers a query or passes it to `next`. `zones` are the server block's. `ask` starts a new
 * query at the first plugin.
 */
type Plugin<Lines> = (
  lines: Lines,
  zones: readonly string[],
  parts: ChainParts & { readonly ask: DnsHandler },
  next: DnsHandler,
) => DnsHandler

/** Adapts a plugin whose Corefile directives are independent of each other. */
const each =
  (plugin: Plugin<Directive>): Plugin<readonly Directive[]> =>
  (directives, zones, parts, next) =>
    directives.reduceRight((chain, directive) => plugin(directive, zones, parts, chain), next)

const serverFailure: DnsReply = { status: 'SERVFAIL', answers: [] }

/** In CoreDNS's fixed execution order, whatever the order in the Corefile. Unlisted plugins answer no queries. */
const plugins: readonly (readonly [name: string, plugin: Plugin<readonly Directive[]>])[] = [
  [
    'cache',
    each(({ args, block }, zones, { clock }, next) =>
      answerCache(
        {
          seconds: Number(args.find((arg) => /^\d+$/.test(arg)) ?? 3_600),
          disabled: block
            .filter(([option]) => option === 'disable')
            .map(([, kind = '', ...names]) => ({ kind, zones: names.length > 0 ? names.map(normalName) : zones })),
        },
        clock,
        next,
      ),
    ),
  ],
  ['rewrite', (directives, _zones, _parts, next) => rewriting(directives, next)],
  ['template', (directives, zones, { ask }, next) => templates(directives, zones, fallsThrough, ask, next)],
  ['hosts', each(hosts)],
  ['kubernetes', each(kubernetes)],
  ['forward', each((directive, _zones, parts, next) => forward(directive, parts, next))],
]

/** Builds a server block's plugin chain. */
export function answerChain(directives: readonly Directive[], zones: readonly string[], parts: ChainParts): DnsHandler {
  let chain: DnsHandler = ({ attempt, handler }) => {
    if (handler) handler.plugin = ''
    if (attempt) attempt.unhandled = true
    return Promise.resolve(serverFailure)
  }
  const ask: DnsHandler = ({ name, type }) => chain({ name, type })
  for (const [name, plugin] of [...plugins].reverse()) {
    const own = directives.filter((directive) => directive.name === name)
    if (own.length > 0) chain = recorded(name, plugin(own, zones, { ...parts, ask }, chain))
  }
  return chain
}

/** The plugins among `directives` that can answer, in execution order. */
export function answeringPlugins(directives: readonly Directive[]): string[] {
  return plugins.map(([name]) => name).filter((name) => directives.some((directive) => directive.name === name))
}

function recorded(plugin: string, handler: DnsHandler): DnsHandler {
  return (question) => {
    const { attempt, name } = question
    if (question.handler) question.handler.plugin = plugin
    attempt?.plugins.push(plugin)
    if (attempt && name !== attempt.name && name !== normalName(attempt.name)) attempt.rewritten = name
    return handler(question)
  }
}

/** Whether the `fallthrough` option passes an unanswered query for this name to the next plugin. */
function fallsThrough({ block }: Directive, name: string): boolean {
  const option = block.find(([word]) => word === 'fallthrough')
  return option !== undefined && (option.length === 1 || zoneOf(name, option.slice(1).map(normalName)) !== undefined)
}

function hosts(
  directive: Directive,
  zones: readonly string[],
  { readText, clock }: ChainParts,
  next: DnsHandler,
): DnsHandler {
  const options = new Set(['fallthrough', 'ttl', 'reload', 'no_reverse'])
  const [path = '/etc/hosts', ...only] = directive.args
  const ttl = Number(directive.block.find(([word]) => word === 'ttl')?.[1] ?? 3_600)
  const reloadMs = parseDuration(directive.block.find(([word]) => word === 'reload')?.[1] ?? '5s') ?? 0
  const readTable = (): ReturnType<typeof hostsTable> =>
    hostsTable([...fileLines(readText, path), ...directive.block.filter(([word = '']) => !options.has(word))], ttl)
  let table = readTable()
  let readAt = clock.now()
  return async (question) => {
    // Reading at a query, and not on a timer, lets an idle lab stay idle.
    if (reloadMs > 0 && clock.now() - readAt >= reloadMs) [table, readAt] = [readTable(), clock.now()]
    const name = normalName(question.name)
    const found =
      zoneOf(name, only.length > 0 ? only.map(normalName) : zones) === undefined
        ? undefined
        : table(name, question.type)
    if (found) return found
    // The hosts plugin has no SOA record, so it returns SERVFAIL instead of NXDOMAIN.
    return fallsThrough(directive, name) || zoneOf(name, only.length > 0 ? only.map(normalName) : zones) === undefined
      ? next(question)
      : serverFailure
  }
}

function fileLines(readText: (path: string) => string, path: string): string[][] {
  try {
    return readText(path)
      .split('\n')
      .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
      .filter(([word]) => word !== '')
  } catch {
    return []
  }
}

function kubernetes(
  directive: Directive,
  zones: readonly string[],
  { records, ask }: ChainParts & { readonly ask: DnsHandler },
  next: DnsHandler,
): DnsHandler {
  const own = directive.args.length > 0 ? directive.args.map(normalName) : zones
  const primary = own.find((zone) => !zone.endsWith('.arpa')) ?? ''
  const withoutPods =
    directive.block.find(([word]) => word === 'pods')?.[1] === 'disabled' ||
    !directive.block.some(([word]) => word === 'pods')
  const ttl = Number(directive.block.find(([word]) => word === 'ttl')?.[1] ?? 5)
  const known = records()
  return async (question) => {
    const name = normalName(question.name)
    const zone = zoneOf(name, own)
    if (zone === undefined) return next(question)
    if (!known.synced()) return serverFailure
    const found =
      withoutPods && name.endsWith(`.pod.${zone}`)
        ? undefined
        : answerFromCluster(question, zone.endsWith('.arpa') ? primary : zone, ttl, known)
    if (found && (found.status !== 'NXDOMAIN' || !fallsThrough(directive, name)))
      return withAliasTarget(question.attempt ? withService(found, name, zone, known) : found, question, ask)
    return fallsThrough(directive, name) ? next(question) : { status: 'NXDOMAIN', answers: [] }
  }
}

function withService(reply: DnsReply, name: string, zone: string, records: ClusterRecords): DnsReply {
  const [kind, namespace = '', service = ''] = name
    .slice(0, -zone.length - 1)
    .split('.')
    .reverse()
  return kind === 'svc' && records.service(namespace, service)
    ? { ...reply, service: `${namespace}/${service}` }
    : reply
}

/** Resolves a CNAME's target, and appends its records. */
async function withAliasTarget(found: DnsReply, question: DnsQuestion, ask: DnsHandler): Promise<DnsReply> {
  const alias = found.answers.find(({ type }) => type === 'CNAME')
  if (!alias || question.type === 'CNAME') return found
  const { answers } = await ask({ name: alias.data, type: question.type })
  return { ...found, answers: [...found.answers, ...answers] }
}
