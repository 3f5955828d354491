import { FileError } from '../../../node/file-error.ts'
import { allOf, configError, setting, type Directive } from './config.ts'
import { logRequestError } from './logs.ts'
import { capture, type Outcome, type Request } from './request.ts'
import { patternOf } from './values.ts'
import { expand } from './variables.ts'

const encoder = new TextEncoder()
export const isRedirect = (status: number): boolean => [301, 302, 303, 307, 308].includes(status)
export const isUrl = (text: string): boolean => /^(?:https?:\/\/|\$scheme)/.test(text)

/**
 * Runs a block's `set`, `if`, `rewrite`, `return` and `break` in order. Returns the outcome if one of them ends the
 * request, and `stop` if one ends the script.
 */
export function runScript(request: Request, block: readonly Directive[]): Outcome | 'stop' | undefined {
  for (const directive of block) {
    const result = runDirective(request, directive)
    if (result) return result
  }
  return undefined
}

function runDirective(request: Request, directive: Directive): Outcome | 'stop' | undefined {
  const { name, words, block = [] } = directive
  switch (name) {
    case 'set': {
      const variable = words[0]!.slice(1).toLowerCase()
      if (variable === 'args') request.args = expand(request, words[1]!)
      else request.variables.set(variable, expand(request, words[1]!))
      return undefined
    }
    case 'if':
      if (!holds(request, directive)) return undefined
      // A location's last true `if` also becomes the request's configuration.
      if (request.location) request.blocks = [block, ...request.location.blocks]
      return runScript(request, block)
    case 'break':
      request.keepsLocation = true
      return 'stop'
    case 'return':
      return returned(request, words)
    case 'rewrite':
      return rewritten(request, directive)
    default:
      return undefined
  }
}

function returned(request: Request, [first = '', second]: readonly string[]): Outcome {
  const [status, text] = isUrl(first) ? [302, first] : [Number(first), second]
  if (isRedirect(status)) return { error: status, headers: { location: expand(request, text ?? '') } }
  if (!text && status >= 400) return { error: status }
  return { status, headers: { 'content-type': typeOf(request) }, body: encoder.encode(expand(request, text ?? '')) }
}

const builtInTypes: Readonly<Record<string, string>> = { html: 'text/html', gif: 'image/gif', jpg: 'image/jpeg' }

const typeTables = new WeakMap<readonly Directive[], ReadonlyMap<string, string>>()

function typeTable(block: readonly Directive[]): ReadonlyMap<string, string> {
  let table = typeTables.get(block)
  if (!table) {
    const types = allOf(block, 'types').flatMap((each) => each.block ?? [])
    table = new Map(types.flatMap(({ name, words }) => words.map((extension) => [extension, name] as const)))
    typeTables.set(block, table)
  }
  return table
}

/** The content type for the extension of the request's URI. */
export function typeOf({ blocks, uri }: Request): string {
  const extension = /[^/]\.([^./]+)$/.exec(uri)?.[1]?.toLowerCase() ?? ''
  const tables = blocks.find((block) => block.some(({ name }) => name === 'types'))
  const type = tables
    ? typeTable(tables).get(extension)
    : Object.hasOwn(builtInTypes, extension)
      ? builtInTypes[extension]
      : undefined
  return type ?? setting(blocks, 'default_type') ?? 'text/plain'
}

function rewritten(request: Request, directive: Directive): Outcome | 'stop' | undefined {
  const [source = '', replacement = '', flag] = directive.words
  if (!capture(request, patternOf(directive, source), request.uri)) return undefined
  const dropsArgs = replacement.endsWith('?')
  const [path = '', ...query] = (dropsArgs ? replacement.slice(0, -1) : replacement).split('?')
  const args = [expand(request, query.join('?')), dropsArgs ? '' : request.args].filter(Boolean).join('&')
  const uri = expand(request, path)
  if (flag === 'permanent' || flag === 'redirect' || isUrl(replacement)) {
    const location = args === '' ? uri : `${uri}${uri.includes('?') ? '&' : '?'}${args}`
    return { error: flag === 'permanent' ? 301 : 302, headers: { location } }
  }
  if (uri === '') {
    logRequestError(request, 'the rewritten URI has a zero length')
    return { error: 500 }
  }
  Object.assign(request, { uri, args, internal: true, keepsLocation: flag === 'break' })
  request.rewrites++
  return flag === undefined ? undefined : 'stop'
}

/** The words between an `if`'s parentheses. Throws ConfigError. */
export function conditionOf(directive: Directive): string[] {
  const words = [...directive.words]
  if (words[0]?.[0] !== '(') throw configError(`invalid condition "${words[0]}"`, directive)
  if (!words.at(-1)!.endsWith(')')) throw configError(`invalid condition "${words.at(-1)}"`, directive)
  if (words[0] === '(') words.shift()
  else words[0] = words[0].slice(1)
  if (words.at(-1) === ')') words.pop()
  else words.push(words.pop()!.slice(0, -1))
  const [first = '', operator = ''] = words
  const isVariable = first.startsWith('$')
  if (isVariable ? words.length !== 1 && words.length !== 3 : words.length !== 2 || !/^!?-[fdex]$/.test(first))
    throw configError(`invalid condition "${first}"`, directive)
  if (isVariable && words.length === 3 && !/^!?(?:=|~\*?)$/.test(operator))
    throw configError(`unexpected "${operator}" in condition`, directive)
  return words
}

function holds(request: Request, directive: Directive): boolean {
  const [first = '', second, third = ''] = conditionOf(directive)
  if (second === undefined) return !/^0?$/.test(expand(request, first))
  if (!first.startsWith('$')) return fileTest(request, first.at(-1)!, expand(request, second)) !== (first[0] === '!')
  const value = expand(request, first)
  const matches = second.endsWith('=')
    ? value === expand(request, third)
    : capture(request, patternOf(directive, third, second.endsWith('*')), value)
  return matches !== (second[0] === '!')
}

function fileTest({ worker }: Request, test: string, path: string): boolean {
  try {
    const inode = worker.context.files.get(path)
    if (test === 'x') return (inode.mode & 0o100) !== 0
    return test === 'e' || inode.kind === (test === 'd' ? 'directory' : 'file')
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return false
  }
}
