import { CorefileError, CorefileTokens, parseError, type CorefileSource, type Token } from './corefile-tokens.ts'

/** One directive of a server block: a plugin name, its arguments and the lines between its braces. */
export interface Directive {
  readonly name: string
  readonly args: readonly string[]
  readonly block: readonly (readonly string[])[]
  readonly file: string
  readonly line: number
}

/** A Corefile server block: the plugins for some zones on one port. */
export interface ServerBlock {
  /** Without the final dot; '' is the root. */
  readonly zones: readonly string[]
  readonly port: number
  readonly directives: readonly Directive[]
}

/** A Corefile that parses, but that a plugin or the server rejects. */
export class SetupError extends CorefileError {}

const plugins: ReadonlySet<string> = new Set(
  'root metadata geoip cancel tls quic timeouts multisocket reload nsid bufsize bind debug trace ready health pprof prometheus errors log dnstap local dns64 acl any chaos loadbalance tsig cache rewrite header dnssec autopath minimal template transfer hosts route53 azure clouddns k8s_external kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad'.split(
    ' ',
  ),
)

/** Reads a Corefile, with the files that it imports. Throws a CorefileError. */
export function parseCorefile(text: string, source?: CorefileSource): ServerBlock[] {
  const tokens = new CorefileTokens(text, source)
  const blocks: ServerBlock[] = []
  for (let first = tokens.next(); first; first = tokens.next()) {
    const keys = readKeys(tokens, first)
    const snippet = /^\((\S*)\)$/.exec(keys.join(' '))?.[1]
    if (snippet === undefined) {
      const directives = readDirectives(tokens, first)
      for (const [port, zones] of zonesOf(keys)) blocks.push({ zones, port, directives })
      continue
    }
    if (tokens.snippets.has(snippet)) throw parseError(first, `redeclaration of previously declared snippet ${snippet}`)
    const body = readBody(() => tokens.nextUnexpanded(), first)
    tokens.snippets.set(snippet, withLineStart(body))
  }
  return blocks
}

const withLineStart = (tokens: readonly Token[]): Token[] =>
  tokens.map((token, at) => (at === 0 ? { ...token, startsLine: true } : token))

/** The words of a block's header, up to its brace. A comma continues them on the next line. */
function readKeys(tokens: CorefileTokens, first: Token): string[] {
  const keys: string[] = []
  for (let token = first; token.text !== '{';) {
    keys.push(token.text)
    const next = tokens.next()
    if (!next || (next.startsLine && next.text !== '{' && !token.text.endsWith(',')))
      throw parseError(token, `Unexpected token '${token.text}', expecting '{'`)
    token = next
  }
  return keys
}

function readDirectives(tokens: CorefileTokens, header: Token): Directive[] {
  const directives: Directive[] = []
  for (let first = tokens.next(); first?.text !== '}'; first = tokens.next()) {
    if (!first) throw parseError(header, 'Unexpected EOF')
    if (!plugins.has(first.text)) throw parseError(first, `Unknown directive '${first.text}'`, [...plugins])
    const args: string[] = []
    const block: string[][] = []
    for (let next = tokens.peek(); next && (next.text === '{' || !next.startsLine); next = tokens.peek()) {
      tokens.next()
      if (next.text === '}') throw parseError(next, "Unexpected '}' because no matching opening brace")
      if (next.text !== '{') {
        args.push(next.text)
        continue
      }
      for (const { text, startsLine } of withLineStart(readBody(() => tokens.next(), first))) {
        if (startsLine) block.push([])
        block.at(-1)?.push(text)
      }
    }
    directives.push({ name: first.text, args, block, file: first.file, line: first.line })
  }
  return directives
}

/** The tokens before the brace that closes the one just read. */
function readBody(next: () => Token | undefined, owner: Token): Token[] {
  const body: Token[] = []
  for (let depth = 1; ;) {
    const token = next()
    if (!token) throw parseError(owner, 'Unexpected EOF')
    if (token.text === '{') depth++
    if (token.text === '}' && --depth === 0) return body
    body.push(token)
  }
}

/** Groups the zones of a block header such as `.:53 example.org` by port. */
function zonesOf(keys: readonly string[]): Map<number, string[]> {
  const byPort = new Map<number, string[]>()
  for (const text of keys.flatMap((key) => key.split(',')).filter(Boolean)) {
    const [, name = '', port = '53'] = /^(?:dns:\/\/)?(.*?)(?::(\d+))?$/.exec(text)!
    const zones = byPort.get(Number(port)) ?? []
    byPort.set(Number(port), [...zones, normalName(name)])
  }
  return byPort
}

/** Lower case, without the final dot. */
export function normalName(name: string): string {
  return name.toLowerCase().replace(/\.$/, '')
}

/** The longest zone that contains the name. */
export function zoneOf(name: string, zones: readonly string[]): string | undefined {
  return zones
    .filter((zone) => zone === '' || name === zone || name.endsWith(`.${zone}`))
    .sort((a, b) => b.length - a.length)[0]
}
