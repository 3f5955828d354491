/** Splits a variable, a command line or a file into words, each with the key that it follows. It knows no one format. */

export type TextForm = 'variable' | 'command' | 'file'

export interface Word {
  readonly text: string
  readonly line: number
  /** The key, flag or directive before it, as written. */
  readonly key: string
  /** The keys that its line is indented under, outermost first. */
  readonly parents: readonly string[]
  /** It comes straight after its key, or after a comma. */
  readonly isValue: boolean
  /** It is not the start of a sentence. */
  readonly isWhole: boolean
  /** The sort of program that it is an argument of. */
  readonly program: 'client' | 'host-flagged' | 'echo' | undefined
}

/** Programs whose arguments are hosts. */
const clients =
  /(?:^|\/)(?:curl|wget|nc|ncat|netcat|telnet|ping|nslookup|dig|getent|grpcurl|wait-for(?:-it)?(?:\.sh)?)$/
/** Programs that take a host after `-h`. */
const hostFlagged =
  /(?:^|\/)(?:psql|pg_\w+|pgbench|mysql\w*|mariadb[\w-]*|(?:redis|valkey)-\w+|mongo\w*|mosquitto_\w+)$/

/** A word with the sign that makes it a key, or a separator. */
const wordPattern = /([^\s"'`,;=()[\]{}<>|&\\]+)(["']?\s*(?:=|:(?=[\s"'[{]|$))|>)?|[,;|&]/g
const comment = /^\s*(?:#|\/\/|;|--\s|\/?\*|<!--|$)/
const blockStart = /^[\s-]*["']?([\w.-]+)["']?\s*[:=][\s[{|>-]*$/
/** A longer word is encoded data. */
const wordMax = 1_000

/** Other notations of an address, each with its form as a URL or as a key and a host. */
const notations: readonly (readonly [pattern: RegExp, plain: string])[] = [
  [/\/dev\/(tcp|udp)\/([\w.-]+)\//g, ' $1://$2:'],
  // SQL Server's protocols and instances.
  [/data source=/gi, 'server='],
  [/(server=|sqlserver:\/\/)(?:tcp:(?!\/))?([\w.-]+)(?:\\+\w+)?/gi, '$1$2'],
  // Oracle's drivers. A SID may follow the port, and a name alone is an alias in tnsnames.ora.
  [/jdbc:oracle:\w+:[^\s@]{0,200}@(?:\w+:(?=\/\/))?(?:\/\/)?([\w.-]+(?::\d+|(?=\/)))(?::\w+)?/gi, 'oracle://$1'],
  // A scheme without slashes, as in socat, gRPC and Sybase.
  [/(?<![^\s="',:])(tcp|udp|dns|tds)[46]?:([\w.-]+:\d)/gi, '$1://$2'],
]

/** Takes credentials out of URLs, and gives other notations a URL's form. */
function normalized(line: string): string {
  const plain = notations.reduce((text, [pattern, form]) => text.replace(pattern, form), line)
  if (!plain.includes('@')) return plain
  return plain
    .replace(/:\/\/(?:[^\s/"']*|[^\s/:@"']*:(?!\d+\/)[^\s@"']*)@/g, '://')
    .replace(/(?<![^\s="'])[^\s="']*@tcp\(([^)]*)\)/g, 'tcp://$1')
    .replaceAll('@//', '@')
}

function wordsOfLine(text: string, form: TextForm, start: Pick<Word, 'line' | 'key' | 'parents'>): Word[] {
  const words: Word[] = []
  const matches = [...text.matchAll(wordPattern)].filter(([whole]) => whole !== '-' && whole.length <= wordMax)
  let { key } = start
  let isValue = true
  let program: Word['program']
  for (const [index, [whole, word, sign]] of matches.entries()) {
    const [, next, nextSign] = matches[index + 1] ?? []
    if (word === undefined) {
      isValue = whole === ','
      if (!isValue) [key, program] = ['', undefined]
      continue
    }
    const isKey = ((sign !== undefined || word.endsWith(':')) && !word.includes('://')) || word.startsWith('-')
    const isDirective = form === 'file' && index === 0 && !!next && !word.includes(':') && !/^\s*-/.test(text)
    const isClient = !isKey && !!next && clients.test(word)
    if (isClient) program = 'client'
    else if (!isKey && next)
      program ??= hostFlagged.test(word) ? 'host-flagged' : /^(?:echo|printf)$/.test(word) ? 'echo' : undefined
    if (isKey || isDirective || isClient) {
      key = word === '-h' && program === 'host-flagged' ? '--host' : word.replace(/:$/, '')
      isValue = isKey || !program
      continue
    }
    const isWhole = form === 'command' || !next || nextSign !== undefined || /^[-/\d]/.test(next)
    words.push({ ...start, text: word, key, isValue, isWhole, program })
    isValue = false
  }
  return words
}

/** `outer` is the key of the whole text, such as a variable's name. */
export function* wordsIn(text: string, form: TextForm, outer: string): Generator<Word> {
  const blocks: { readonly indent: number; readonly key: string }[] = []
  // A variable's `//db:1521` is an address, and no comment.
  const whole = form === 'variable' ? text.replace(/^\/\/(?=[\w.-]+:\d)/, '') : text
  for (const [line, raw] of whole.replaceAll('\\\n', ' ').split('\n').entries()) {
    if (comment.test(raw)) continue
    const content = normalized(raw.replace(/\s(?:#|\/\/)\s.*/, ''))
    const indent = /^[\s-]*/.exec(content)![0].length
    while (blocks.length > 0 && blocks.at(-1)!.indent >= indent) blocks.pop()
    const parents = blocks.map(({ key }) => key)
    const opened = blockStart.exec(content)?.[1]
    if (opened) blocks.push({ indent, key: opened })
    else yield* wordsOfLine(content, form, { line, key: parents.at(-1) ?? outer, parents })
  }
}
