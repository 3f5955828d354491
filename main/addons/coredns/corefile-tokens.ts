/** Splits a Corefile into tokens, and replaces each `import` with a snippet or with files, as Caddy's parser does. */
import { absolutePath, directoryName } from '../../node/runtime/files/path.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { because } from '../../kernel/failure-cause.ts'

/** An invalid Corefile. */
export class CorefileError extends Error {}

export interface Token {
  readonly text: string
  readonly file: string
  readonly line: number
  readonly startsLine: boolean
}

export interface CorefileSource {
  /** As `-conf` gives it. */
  readonly path: string
  readonly cwd: string
  readonly files: Pick<FileSystem, 'find' | 'list' | 'readText'>
  readonly env: Pick<ReadonlyMap<string, string>, 'get'>
  readonly warn: (message: string) => void
}

export function parseError(
  { file, line }: Pick<Token, 'file' | 'line'>,
  message: string,
  known?: readonly string[],
): CorefileError {
  const error = new CorefileError(`${file}:${line} - Error during parsing: ${message}`)
  return because(error, { reason: 'invalid-file', path: file, line, known })
}

/** These end an import that includes itself. The first is CoreDNS's. */
const importsMax = 10_000
const importedTokensMax = 500_000

export class CorefileTokens {
  readonly snippets = new Map<string, readonly Token[]>()
  readonly #source: CorefileSource | undefined
  /** The next token is the last. */
  readonly #rest: Token[]
  readonly #files = new Map<string, readonly Token[]>()
  #imports = 0
  #importedTokens = 0

  /** Without a source, there are no files to import. */
  constructor(text: string, source?: CorefileSource) {
    this.#source = source
    this.#rest = this.#split(text, source?.path ?? 'Corefile').reverse()
  }

  peek(): Token | undefined {
    let next = this.#rest.at(-1)
    for (; next?.text === 'import' && next.startsLine; next = this.#rest.at(-1)) this.#import(next)
    return next
  }

  next(): Token | undefined {
    return this.peek() && this.#rest.pop()
  }

  /** Leaves an `import` as it is, because a snippet's imports are resolved where it is used. */
  nextUnexpanded(): Token | undefined {
    return this.#rest.pop()
  }

  #import(keyword: Token): void {
    const takeArgument = (): Token | undefined =>
      this.#rest.at(-1)?.startsLine === false ? this.#rest.pop() : undefined
    this.#rest.pop()
    const pattern = takeArgument()?.text
    if (pattern === undefined)
      throw parseError(keyword, "Wrong argument count or unexpected line ending after 'import'")
    if (pattern === '') throw parseError(keyword, 'Import requires a non-empty filepath')
    if (takeArgument()) throw parseError(keyword, 'Import takes only one argument (glob pattern or file)')
    const snippet = this.snippets.get(pattern)
    const tokens = snippet ?? this.#matches(keyword, pattern).flatMap((path) => this.#read(keyword, path))
    this.#importedTokens += tokens.length
    if (++this.#imports > importsMax || this.#importedTokens > importedTokensMax)
      throw parseError(keyword, `maximum ${snippet ? 'snippet' : 'file'} import depth (${importsMax}) exceeded`)
    for (const token of [...tokens].reverse()) this.#rest.push(token)
  }

  /** A relative pattern starts at the folder of the file that holds it. */
  #matches(keyword: Token, pattern: string): string[] {
    const { cwd = '/', files, warn } = this.#source ?? {}
    const glob = absolutePath(directoryName(absolutePath(cwd, keyword.file)), pattern)
    if (/\*.*\*|\?.*\?|\[.*\]/.test(glob))
      throw parseError(keyword, `Glob pattern may only contain one wildcard (*), but has others: ${glob}`)
    const paths = files ? expandGlob(files, glob) : []
    if (paths.length > 0) return paths
    if (!/[*?]/.test(glob)) throw parseError(keyword, `File to import not found: ${pattern}`)
    warn?.(`No files matching import glob pattern: ${pattern}`)
    return []
  }

  #read(keyword: Token, path: string): readonly Token[] {
    let tokens = this.#files.get(path)
    if (tokens) return tokens
    try {
      tokens = this.#split(this.#source?.files.readText(path) ?? '', path)
    } catch (error) {
      throw parseError(keyword, `Could not import ${path}: ${(error as Error).message.toLowerCase()}`)
    }
    this.#files.set(path, tokens)
    return tokens
  }

  /** In quotes, a backslash escapes only a quote, so that regular expressions keep theirs. */
  #split(text: string, file: string): Token[] {
    const tokens: Token[] = []
    let line = 1
    let startsLine = true
    for (const [whole, quoted] of text.matchAll(/"((?:[^"\\]|\\[^])*)"|#.*|\n|[^\s#]+/g)) {
      if (whole.startsWith('#')) continue
      if (whole !== '\n') {
        const word = quoted?.replace(/\\[^]/g, (pair) => (pair === '\\"' ? '"' : pair)) ?? whole
        tokens.push({ text: this.#withVariables(word), file, line, startsLine })
      }
      startsLine = whole === '\n'
      line += whole.split('\n').length - 1
    }
    return tokens
  }

  #withVariables(word: string): string {
    return word.replace(
      /\{\$(\w+)\}|\{%(\w+)%\}/g,
      (_, unix?: string, windows?: string) => this.#source?.env.get(unix ?? windows ?? '') ?? '',
    )
  }
}

/** As in Go, and unlike in a shell, a wildcard also matches a leading dot. */
function expandGlob(files: CorefileSource['files'], glob: string): string[] {
  let paths = ['']
  for (const part of glob.split('/').slice(1)) {
    const source = part
      .replace(/[^\w*?]/g, '\\$&')
      .replace('*', '[^]*')
      .replace('?', '[^]')
    const names = (folder: string): string[] =>
      /[*?]/.test(part)
        ? (ifReadable(() => files.list(folder || '/')) ?? []).filter((name) => new RegExp(`^${source}$`).test(name))
        : [part]
    paths = paths.flatMap((folder) => names(folder).map((name) => `${folder}/${name}`))
  }
  return paths.filter((path) => ifReadable(() => files.find(path))).sort()
}
