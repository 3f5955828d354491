import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { checkLength } from '../../../api/machinery/codec/yaml-size.ts'
import { decodeTextStrictly, EncodingError } from '../../../kernel/text-file.ts'
import { FileError } from '../../../node/file-error.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { openInput, readAll } from '../../lib/text-input.ts'
import { formatOf, helpText, readCommandLine, version } from './command-line.ts'
import { evaluate, valueOf, type Scope } from './evaluate.ts'
import { parseExpression, type Expression } from './expression.ts'
import { readJson, writeJson, writeProperties, writeTable } from './formats.ts'
import { integer, YamlNode, YqError } from './node.ts'
import { operators, prettyPrint } from './operators.ts'
import { readYaml } from './read-yaml.ts'
import { writeYaml, type Presentation } from './write-yaml.ts'

export const inputBytesMax = 2 * 1_048_576
/** Estimated host cost of one byte of input. */
const parseMs = 1 / 2_000
const heapBytes = 40

/** Mike Farah's yq, version 4. */
export const yq: Program = async (context) => {
  try {
    return await run(context)
  } catch (error) {
    if (!(error instanceof YqError)) throw error
    await context.stderr.write(`Error: ${error.message}\n`)
    return 1
  }
}

const parse = (source: string): Expression => parseExpression(source, (name) => operators.get(name)?.arities)

async function run(context: ProcessContext): Promise<number> {
  const { given, operands: paths } = readCommandLine(context.argv.slice(1))
  const on = (flag: string): boolean => given.get(flag) === 'true'
  const command = /^(e|eval|ea|eval-all|help)$/.test(paths[0] ?? '') ? paths.shift() : undefined
  const isPiped = !context.descriptors[0]?.terminal
  const readFile = (path: string): string =>
    decode(
      path,
      withFile(path, () => context.files.read(context.path(path))),
    )
  const isFile = (path: string): boolean =>
    path === '-' || (path.length < 256 && context.files.find(context.path(path))?.kind === 'file')
  const source = given.has('from-file')
    ? readFile(given.get('from-file')!)
    : (given.get('expression') ?? (paths[0] === undefined || isFile(paths[0]) ? '' : paths.shift()!))
  if (on('help') || on('version') || command === 'help' || (paths.length === 0 && source === '' && !isPiped)) {
    await context.stdout.write(on('version') ? `${version}\n` : helpText())
    return 0
  }
  if (on('inplace') && (paths[0] ?? '-') === '-')
    throw new YqError('write in place flag only applicable when giving an expression and at least one file')
  if (on('inplace') && given.has('split-exp')) throw new YqError('write in place cannot be used with split file')
  if (on('null-input') && paths.length > 0) throw new YqError('cannot pass files in when using null-input flag')
  if (paths.length === 0 && isPiped && !on('null-input')) paths.push('-')

  const expression = parse(source)
  const split = given.has('split-exp') ? parse(given.get('split-exp')!) : undefined
  const inputFormat = formatOf(given.get('input-format'), paths[0] ?? '', ['yaml', 'json'])
  const toTerminal = context.descriptors[1]?.terminal !== undefined && !on('inplace') && !split
  const printer = new Printer(given, given.has('input-format') ? '' : (paths[0] ?? ''), toTerminal)
  const environment = { env: context.env, operators, readFile, now: () => context.clock.now() }
  const scope: Scope = { environment, variables: new Map(), creates: true }
  let edited = ''
  let count = 0
  let matched = false
  const process = async (documents: readonly YamlNode[]): Promise<void> => {
    for (const result of evaluate(expression, documents, scope)) {
      if (on('prettyPrint')) prettyPrint(result)
      matched ||= result.isTruthy
      const shown = printer.print(result)
      if (split) {
        const name = valueOf(split, result, { ...scope, variables: new Map([['index', [integer(count++)]]]) }).value
        save(context, /\.[a-zA-Z0-9]+$/.test(name) ? name : `${name}.${printer.format.replace('yaml', 'yml')}`, shown)
      } else if (on('inplace')) {
        edited += shown
        context.growHeap(shown.length)
      } else await context.stdout.write(shown)
      await context.work(0.01)
    }
  }

  const together = command === 'ea' || command === 'eval-all'
  const all: YamlNode[] = []
  let seen = 0
  for (const [fileIndex, filename] of paths.entries()) {
    const content = decode(filename, await readAll(withFile(filename, () => openInput(context, filename))))
    context.growHeap(content.length * heapBytes)
    await context.work(content.length / 50_000, content.length * parseMs)
    const documents = inputFormat === 'json' ? readJson(content) : readYaml(content, !together || fileIndex === 0)
    let document = 0
    for (const root of named(filename, documents)) {
      Object.assign(root, { origin: { document: document++, fileIndex, filename }, together })
      seen++
      if (together) all.push(root)
      else await process([root])
      await context.work(0.01)
    }
  }
  if (seen === 0) await process([new YamlNode('scalar', '!!null')])
  else if (together) await process(all)
  if (on('exit-status') && !matched) throw new YqError('no matches found')
  // The file is written only after this point, so an earlier error leaves it unchanged.
  if (!on('inplace')) return 0
  await context.work(0, edited.length * parseMs)
  if (printer.format === 'yaml') checkReadable(paths[0]!, edited)
  save(context, paths[0]!, edited)
  return 0
}

/** An edit can leave YAML that cannot be read, for example by deleting an anchor that an alias still uses. */
function checkReadable(path: string, edited: string): void {
  try {
    Array.from(readYaml(edited))
  } catch (error) {
    throw error instanceof YqError
      ? new YqError(`${path} is unchanged, as the result is not valid: ${error.message}`)
      : error
  }
}

function* named(filename: string, documents: Iterable<YamlNode>): Generator<YamlNode> {
  try {
    yield* documents
  } catch (error) {
    throw error instanceof YqError ? new YqError(`bad file '${filename}': ${error.message}`) : error
  }
}

function withFile<T>(path: string, use: () => T, operation = 'open'): T {
  try {
    return use()
  } catch (error) {
    throw error instanceof FileError ? new YqError(`${operation} ${path}: ${error.message.toLowerCase()}`) : error
  }
}

function save(context: ProcessContext, path: string, content: string): void {
  const whole = context.path(path)
  const write = (): void => {
    context.files.makeDirectory(whole.slice(0, whole.lastIndexOf('/') + 1), { parents: true })
    context.files.write(whole, content)
  }
  withFile(path, write, 'write')
}

/** Decodes UTF-8 or UTF-16. Rejects other encodings, because an edit would corrupt their characters. */
function decode(path: string, bytes: Uint8Array): string {
  try {
    checkLength('the input', bytes.length, inputBytesMax)
    return decodeTextStrictly(bytes)
  } catch (error) {
    if (!(error instanceof DecodeError || error instanceof EncodingError)) throw error
    throw new YqError(`bad file '${path}': ${error.message}${error instanceof DecodeError ? '; use jq for more' : ''}`)
  }
}

class Printer {
  readonly format: string
  readonly #given: ReadonlyMap<string, string>
  readonly #presentation: Presentation
  #lastDocument: string | undefined

  constructor(given: ReadonlyMap<string, string>, path: string, toTerminal: boolean) {
    this.#given = given
    this.format = formatOf(given.get('output-format'), path, ['yaml', 'json', 'props', 'csv', 'tsv'])
    const indent = given.get('indent') ?? '2'
    if (!/^\d\d?$/.test(indent)) throw new YqError(`invalid argument "${indent}" for "-I, --indent" flag`)
    const colors = this.#on('colors') || (toTerminal && !this.#on('no-colors'))
    this.#presentation = { indent: Number(indent), colors, compactSequences: this.#on('yaml-compact-seq-indent') }
  }

  #on(flag: string, otherwise = false): boolean {
    return (this.#given.get(flag) ?? String(otherwise)) === 'true'
  }

  print(node: YamlNode): string {
    const shown = this.#encode(node)
    return this.#header(node) + (this.#on('nul-output') ? shown.replace(/\n?$/, '\0') : shown)
  }

  #header({ leading, source }: YamlNode): string {
    if (this.format !== 'yaml') return ''
    const document = `${source.fileIndex}/${source.document}`
    const isNext = (this.#lastDocument ?? document) !== document && !leading.startsWith('---')
    this.#lastDocument = document
    const header = (isNext ? '---\n' : '') + leading.replace(/(?<=[^\n])$/, '\n')
    return this.#on('no-doc') ? header.replace(/^---.*\n/gm, '') : header
  }

  #encode(node: YamlNode): string {
    if (node.kind === 'scalar' && this.#on('unwrapScalar', this.format === 'yaml'))
      return node.leading !== '' && node.value === '' ? '' : `${node.value}\n`
    if (this.format === 'yaml') return writeYaml(node, this.#presentation)
    if (this.format === 'json') return writeJson(node, this.#presentation)
    return this.format === 'props' ? writeProperties(node) : writeTable(node, this.format === 'csv' ? ',' : '\t')
  }
}
