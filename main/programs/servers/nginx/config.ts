/** Parses nginx.conf into a tree of directives, each with arguments and an optional block. */
import { directiveTable, type Context } from './directives.ts'
import { refusal } from './support.ts'

export interface Directive {
  readonly name: string
  readonly words: readonly string[]
  readonly block: readonly Directive[] | undefined
  readonly file: string
  readonly line: number
}

/** An invalid configuration. The message is the text that nginx logs after `[emerg]`. */
export class ConfigError extends Error {}

interface Token {
  readonly text: string
  readonly line: number
  readonly quoted: boolean
}

/** Resolves an `include` pattern to the matching files. */
export type ReadFiles = (pattern: string) => readonly { readonly path: string; readonly text: string }[]

export function configError(text: string, { file, line }: Pick<Directive, 'file' | 'line'>): ConfigError {
  return new ConfigError(file === commandLine ? `${text} in ${file}` : `${text} in ${file}:${line}`)
}

/** The file name of the directives of `nginx -g`. */
const commandLine = 'command line'
/** A configuration with deeper includes or blocks is refused. */
const includeDepthMax = 10
const blockDepthMax = 100
const refused = 'the configuration is refused'

/** Parses a configuration after the directives of `-g`. Throws ConfigError or NotSimulatedError. */
export function parseConfig(text: string, file: string, read: ReadFiles, global = ''): Directive[] {
  const directives: Directive[] = []
  parseFile({ path: commandLine, text: global }, read, 'm', directives, 0, directives)
  parseFile({ path: file, text }, read, 'm', directives, 0, directives)
  return directives
}

/** The lines of `types` and `map` are `data`. Those of `stream` and `mail` are `unread`. */
type Content = Context | 'data' | 'unread'

/** Adds a file's directives to `into`. */
function parseFile(
  { path: file, text }: ReturnType<ReadFiles>[number],
  read: ReadFiles,
  outer: Content,
  into: Directive[],
  depth: number,
  main: readonly Directive[],
): void {
  const tokens = tokensOf(text, file)
  const end = { file, line: text.split('\n').length }
  let at = 0
  const parseBlock = (context: Content, directives: Directive[], level: number): void => {
    for (;;) {
      const words: string[] = []
      let token = tokens[at++]
      for (; token && (token.quoted || !/^[;{}]$/.test(token.text)); token = tokens[at++]) words.push(token.text)
      if (!token) {
        if (words.length > 0) throw configError('unexpected end of file, expecting ";" or "}"', end)
        if (level > 0) throw configError('unexpected end of file, expecting "}"', end)
        return
      }
      const [name, ...rest] = words
      const place = { file, line: token.line }
      if (token.text === '}' && name === undefined && level > 0) return
      if (token.text === '}' || name === undefined) throw configError(`unexpected "${token.text}"`, place)
      const block = token.text === '{' ? [] : undefined
      const directive = { name, words: rest, block, ...place }
      if (name === 'include' && rest.length === 1 && !block) {
        if (depth >= includeDepthMax)
          throw refusal(`"include" more than ${includeDepthMax} levels deep`, place, refused)
        const included = read(rest[0]!)
        if (included.length === 0 && !/[*?[]/.test(rest[0]!))
          throw configError(`open() "${rest[0]}" failed (2: No such file or directory)`, place)
        for (const each of included) parseFile(each, read, context, directives, depth + 1, main)
        continue
      }
      if (context === 'data' && block) throw configError('unexpected "{"', place)
      if (context !== 'data' && context !== 'unread') checkDirective(directive, context, directives, main)
      if (context !== 'unread') directives.push(directive)
      if (level >= blockDepthMax) throw refusal(`block more than ${blockDepthMax} levels deep`, place, refused)
      if (block) parseBlock(contentOf(name, context), block, level + 1)
    }
  }
  parseBlock(outer, into, 0)
}

const blocks: Readonly<Record<string, Content>> = {
  events: 'e',
  http: 'h',
  server: 's',
  location: 'l',
  upstream: 'u',
  limit_except: 'x',
  mail: 'unread',
  stream: 'unread',
}

function contentOf(name: string, outer: Content): Content {
  if (outer === 'unread') return outer
  return name === 'if' ? (outer === 's' ? 'i' : 'f') : (blocks[name] ?? 'data')
}

/** Directives that a block may have once, besides those that are on or off. */
const single = new Set(
  `alias auth_basic auth_basic_user_file charset client_max_body_size default_type events expires http keepalive_timeout
  pid proxy_connect_timeout proxy_http_version proxy_pass proxy_read_timeout proxy_send_timeout resolver root
  server_tokens try_files user worker_connections worker_processes`.split(/\s+/),
)

function checkDirective(
  directive: Directive,
  context: Context,
  before: readonly Directive[],
  main: readonly Directive[],
): void {
  const { name, words, block } = directive
  if (name === 'include') throw configError('invalid number of arguments in "include" directive', directive)
  const known = directiveTable().get(name)
  // The table has every directive of these modules only.
  if (!known && allOf(main, 'load_module').some((each) => !/_(?:geoip|image_filter|perl|xslt)_/.test(each.words[0]!)))
    throw refusal(`"${name}" directive, if a loaded module has it,`, directive, refused)
  if (!known) throw configError(`unknown directive "${name}"`, directive)
  const syntax = known.find(({ contexts }) => contexts.includes(context))
  if (!syntax) throw configError(`"${name}" directive is not allowed here`, directive)
  if (block && !syntax.isBlock) throw configError(`directive "${name}" is not terminated by ";"`, directive)
  if (!block && syntax.isBlock) throw configError(`directive "${name}" has no opening "{"`, directive)
  if (!syntax.accepts(words.length)) throw configError(`invalid number of arguments in "${name}" directive`, directive)
  if ((syntax.isFlag || single.has(name)) && lastOf(before, name))
    throw configError(`"${name}" directive is duplicate`, directive)
  if (syntax.isFlag && !/^(?:on|off)$/i.test(words[0]!))
    throw configError(`invalid value "${words[0]}" in "${name}" directive, it must be "on" or "off"`, directive)
}

/** Backslash escapes in nginx.conf. Before any other character, the backslash is kept literally. */
const escapes: Readonly<Record<string, string>> = { '"': '"', "'": "'", '\\': '\\', n: '\n', t: '\t', r: '\r' }

let known = new Map<string, readonly Token[]>()
const knownMax = 200

/** Tokenizes a file. The result is cached, because all replicas of an image read the same files on every start. */
function tokensOf(text: string, file: string): readonly Token[] {
  let tokens = known.get(text)
  if (!tokens) {
    tokens = tokenize(text, file)
    if (known.size >= knownMax) known = new Map()
    known.set(text, tokens)
  }
  return tokens
}

function tokenize(text: string, file: string): Token[] {
  const tokens: Token[] = []
  let line = 1
  let at = 0
  while (at < text.length) {
    const char = text[at]!
    if (char === '\n') {
      line++
      at++
    } else if (/[ \t\r]/.test(char)) at++
    else if (char === '#') {
      while (at < text.length && text[at] !== '\n') at++
    } else if (char === ';' || char === '{' || char === '}') {
      tokens.push({ text: char, line, quoted: false })
      at++
    } else if (char === '"' || char === "'") {
      let value = ''
      at++
      for (;;) {
        if (at >= text.length) throw configError('unexpected end of file, expecting ";" or "}"', { file, line })
        const escaped = text[at] === '\\' ? escapes[text[at + 1] ?? ''] : undefined
        if (escaped !== undefined) {
          value += escaped
          at += 2
        } else if (text[at] === char) break
        else {
          if (text[at] === '\n') line++
          value += text[at++]
        }
      }
      const next = text[++at]
      if (next !== undefined && !/[\s;{)]/.test(next)) throw configError(`unexpected "${next}"`, { file, line })
      tokens.push({ text: value, line, quoted: true })
    } else {
      let value = ''
      // Only an opening brace ends a word, and not that of `${name}`.
      while (at < text.length && !/[ \t\r\n;]/.test(text[at]!) && (text[at] !== '{' || value.endsWith('$'))) {
        if (text[at] === '\\' && at + 1 < text.length) {
          value += escapes[text[at + 1]!] ?? text.slice(at, at + 2)
          at += 2
        } else value += text[at++]
      }
      tokens.push({ text: value, line, quoted: false })
    }
  }
  return tokens
}

/** Returns the last directive with the given name in a block. */
export function lastOf(block: readonly Directive[] | undefined, name: string): Directive | undefined {
  return block?.findLast((each) => each.name === name)
}

export function allOf(block: readonly Directive[] | undefined, name: string): readonly Directive[] {
  return block?.filter((each) => each.name === name) ?? []
}

/** The blocks that apply to a request, innermost first. */
export type Blocks = readonly (readonly Directive[])[]

/** The directives of the innermost block that has any of that name. */
export function inheritedAll(blocks: Blocks, name: string): readonly Directive[] {
  for (const block of blocks) if (lastOf(block, name)) return allOf(block, name)
  return []
}

/** The first argument of the innermost directive of that name. */
export function setting(blocks: Blocks, name: string): string | undefined {
  for (const block of blocks) {
    const found = lastOf(block, name)
    if (found) return found.words[0] ?? ''
  }
  return undefined
}
