/** One directive of a server block: a plugin name, its arguments and the lines between its braces. */
export interface Directive {
  readonly name: string
  readonly args: readonly string[]
  readonly block: readonly (readonly string[])[]
  readonly line: number
}

/** A Corefile server block: the plugins for some zones on one port. */
export interface ServerBlock {
  /** Without the final dot; '' is the root. */
  readonly zones: readonly string[]
  readonly port: number
  readonly directives: readonly Directive[]
}

/** An invalid Corefile. CoreDNS prints the message after the file name. */
export class CorefileError extends Error {}

/** A Corefile that parses, but that a plugin or the server rejects. The message is printed without the file name. */
export class SetupError extends CorefileError {}

const plugins: ReadonlySet<string> = new Set(
  'root metadata geoip cancel tls quic timeouts multisocket reload nsid bufsize bind debug trace ready health pprof prometheus errors log dnstap local dns64 acl any chaos loadbalance tsig cache rewrite header dnssec autopath minimal template transfer hosts route53 azure clouddns k8s_external kubernetes file auto secondary etcd loop forward grpc erratic whoami on sign view nomad'.split(
    ' ',
  ),
)

interface Token {
  readonly text: string
  readonly line: number
}

/** Reads a Corefile. Throws a CorefileError. */
export function parseCorefile(text: string, environment: ReadonlyMap<string, string> = new Map()): ServerBlock[] {
  const lines = text
    .split('\n')
    .map((line, index) => tokensOf(line, index + 1, environment))
    .filter((tokens) => tokens.length > 0)
  const blocks: ServerBlock[] = []
  for (let at = 0; at < lines.length;) {
    const header = lines[at++]!
    if (header.at(-1)!.text !== '{')
      throw new CorefileError(
        `${header.at(-1)!.line} - Error during parsing: Unexpected token '${header.at(-1)!.text}', expecting '{'`,
      )
    const directives: Directive[] = []
    for (;;) {
      const line = lines[at++]
      if (!line) throw new CorefileError(`${header[0]!.line} - Error during parsing: Unexpected EOF`)
      const [first, ...rest] = line as [Token, ...Token[]]
      if (first.text === '}') break
      if (!plugins.has(first.text))
        throw new CorefileError(`${first.line} - Error during parsing: Unknown directive '${first.text}'`)
      const block: string[][] = []
      const opens = rest.at(-1)?.text === '{'
      for (let inner = opens ? lines[at++] : undefined; opens && inner?.[0]?.text !== '}'; inner = lines[at++]) {
        if (!inner) throw new CorefileError(`${first.line} - Error during parsing: Unexpected EOF`)
        block.push(inner.map((token) => token.text))
      }
      directives.push({
        name: first.text,
        args: (opens ? rest.slice(0, -1) : rest).map((token) => token.text),
        block,
        line: first.line,
      })
    }
    for (const [port, zones] of zonesOf(header.slice(0, -1))) blocks.push({ zones, port, directives })
  }
  return blocks
}

function tokensOf(line: string, number: number, environment: ReadonlyMap<string, string>): Token[] {
  const found: Token[] = []
  for (const [whole, quoted] of line.matchAll(/"((?:[^"\\]|\\.)*)"|#.*$|[^\s]+/g)) {
    if (whole.startsWith('#')) break
    const text = quoted?.replace(/\\(.)/g, '$1') ?? whole
    found.push({
      text: text.replace(
        /\{\$(\w+)\}|\{%(\w+)%\}/g,
        (_, unix?: string, windows?: string) => environment.get((unix ?? windows)!) ?? '',
      ),
      line: number,
    })
  }
  return found
}

/** Groups the zones of a block header such as `.:53 example.org` by port. */
function zonesOf(header: readonly Token[]): Map<number, string[]> {
  const byPort = new Map<number, string[]>()
  for (const { text } of header.flatMap(({ text, line }) =>
    text
      .split(',')
      .filter(Boolean)
      .map((each) => ({ text: each, line })),
  )) {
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
