import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { parseQuantity } from '../../../api/machinery/quantity.ts'
import { CliError } from '../../../cli/common/cli-error.ts'
import { fileLines } from '../../../cli/common/file-text.ts'
import { placedDocuments } from '../../../api/machinery/codec/document-stream.ts'
import { code, withArticle, type Advice } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import type { Scene } from '../base/scene.ts'
import { entryNear, examine, type Document } from './document.ts'
import { misspelling, schemaProblem, typeProblem, unspacedKeys } from './fields.ts'
import { layoutMistake, typographicQuotes, type LineAdvice } from './layout.ts'

export interface Manifest extends Document {
  /** `-` is standard input. */
  readonly path: string
  /** The number of lines in front of the document. */
  readonly offset: number
}

const filesMax = 20
export const manifestBytesMax = 256 * 1024

/** Reads the documents of the files that `-f` names. */
export function manifestsOf({ files, client, cluster }: Scene, paths: readonly string[]): Manifest[] {
  const inFolder = (path: string): string[] =>
    files
      .list(path)
      .filter((name) => /\.(?:ya?ml|json)$/.test(name))
      .map((name) => `${path.replace(/\/$/, '')}/${name}`)
  const all = paths.flatMap((path) => (files.kindOf(path) === 'folder' ? inFolder(path) : [path]))
  return all.slice(0, filesMax).flatMap((path) => {
    const bytes = path === '-' ? client?.input : files.read(path)
    return bytes && bytes.length <= manifestBytesMax ? documentsOf(cluster, path, textOf(bytes) ?? '') : []
  })
}

/** Decodes a file as kubectl does. Returns undefined for an encoding that kubectl refuses, and names in its own error. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return fileLines(bytes, '')
  } catch (error) {
    if (error instanceof CliError) return undefined
    throw error
  }
}

/** Splits a text into the documents that kubectl reads, up to and including the first that it cannot decode. */
export function documentsOf(cluster: ClusterState, path: string, text: string): Manifest[] {
  const examined = (from: number, to: number): Manifest => {
    const lines = text.slice(from, to).replace(/\n$/, '').split('\n')
    const skipped = lines[0]?.startsWith('---') ? 1 : 0
    const offset = text.slice(0, from).split('\n').length - 1 + skipped
    return { ...examine(cluster, lines.slice(skipped), from + (skipped && (lines[0]?.length ?? 0) + 1)), path, offset }
  }
  const decoded: Manifest[] = []
  let end = 0
  try {
    for (const { from, to } of placedDocuments(text, false)) {
      const document = examined(from, (end = to))
      // Some valid JSON is not valid YAML, and that is not a mistake.
      if (document.errorLine === undefined) decoded.push(document)
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    const from =
      end + (/^(?:[ \t]*(?:#.*)?\n)*(?:---.*\n(?:[ \t]*(?:#.*)?\n)*)*(?=---)/.exec(text.slice(end))?.[0].length ?? 0)
    const length = text.slice(from).search(/(?<=\n)---/)
    return [...decoded, examined(from, length < 0 ? text.length : from + length)]
  }
  return decoded
}

export function atLine(
  { path, offset }: Manifest,
  { line, text }: LineAdvice,
  topic: Advice['topic'] = 'syntax',
): Advice {
  const place = { path, line: offset + line + 1 }
  return { topic, text: `Line ${place.line} of ${path === '-' ? 'the manifest' : code(path)}: ${text}`, place }
}

/** Points at a field of the manifest, or at where it is missing. */
export function atField(manifest: Manifest, field: string, text: string, topic?: Advice['topic']): Advice {
  return atLine(manifest, { line: entryNear(manifest, field)?.line ?? 0, text }, topic)
}

export function nameIn({ value: { metadata } }: Document): unknown {
  return isObject(metadata) ? metadata['name'] : undefined
}

function notYaml(cluster: ClusterState, document: Document, errorLine: number): LineAdvice {
  if (/^\s*\{\s*"/.test(document.lines.join('')))
    return {
      line: errorLine,
      text: 'this is not valid JSON. Check the commas, quotes and brackets in this line and the line above it',
    }
  const characters: [RegExp, string][] = [
    [/^[ -]*\t/, 'this line is indented with a tab, which YAML does not allow. Use spaces instead'],
    [/^[ -]*\u00a0/, 'this line has a no-break space. Replace it with an ordinary space'],
    [/^```/, 'this line is a Markdown code fence, not YAML. Remove it'],
    [/\{\{.*\}\}/, 'this is a template, not a finished manifest. Render it with Helm first'],
  ]
  for (const [pattern, text] of characters) {
    const line = document.lines.findIndex((each, index) => index <= errorLine + 1 && pattern.test(each))
    if (line >= 0) return { line, text }
  }
  const text = 'this is not valid YAML. Check the indentation, colons and quotes in this line and the line above it'
  return layoutMistake(cluster, document, errorLine) ?? { line: errorLine, text }
}

function wrongQuantity({ entries }: Document): LineAdvice | undefined {
  const amounts = entries.filter(
    ({ parent, node }) => /\.(?:requests|limits|hard|capacity)$/.test(parent) && node.text !== '',
  )
  const wrong = amounts.find(({ node }) => !parseQuantity(node.text))
  if (!wrong) return undefined
  const units = wrong.key.endsWith('cpu') ? '`500m` or `2`' : '`128Mi` or `1Gi`'
  return { line: wrong.line, text: `${code(wrong.node.text)} is not a valid quantity. Write it like ${units}` }
}

function notBase64({ resource, entries }: Document): LineAdvice | undefined {
  const isBase64 = (text: string): boolean => /^[A-Za-z\d+/]*={0,2}$/.test(text) && text.length % 4 === 0
  const wrong = entries.find(({ parent, node }) => parent === 'data' && !isBase64(node.text.replace(/[\r\n]/g, '')))
  const text = "the values in a Secret's `data` must be in base64. Encode this value, or put it under `stringData`"
  return resource?.kind === 'Secret' && wrong ? { line: wrong.line, text } : undefined
}

function unnamed(document: Document): LineAdvice | undefined {
  const hasName = document.entries.some(
    ({ path, node }) => /^metadata\.(?:name|generateName)$/.test(path) && node.text !== '',
  )
  if (hasName || !document.resource?.verbs.includes('get')) return undefined
  return { line: entryNear(document, 'metadata.name')?.line ?? 0, text: 'this object has no name. Add `metadata.name`' }
}

/** Recognizes a file that holds what kubectl prints without an output format. */
function printedInstead({ lines: [first = ''] }: Document): LineAdvice | undefined {
  const isMessage = /^[\w.]+\/\S+ [a-z]+(?: \((?:server )?dry run\))?$/.test(first)
  const isTable = /^NAME(?:SPACE)? {2}/.test(first)
  if (!isMessage && !isTable) return undefined
  const text = `this is a ${isMessage ? 'message' : 'table'} from kubectl, not a manifest. Add ${code('-o yaml')} to the command that wrote it`
  return { line: 0, text }
}

/** Finds what keeps a document from being read as its kind. */
export function unreadable(cluster: ClusterState, document: Document): LineAdvice | undefined {
  const { errorLine, resource, problems, entries } = document
  const printed = printedInstead(document)
  if (printed) return printed
  const quotes = typographicQuotes(cluster, document)
  if (quotes) return quotes
  if (errorLine !== undefined) return notYaml(cluster, document, errorLine)
  if (!resource) {
    const nested = entries.find(
      ({ key, parent }) => parent !== '' && /^(?:kind|apiVersion)$/.test(key) && !document.value[key],
    )
    const mistake = entries.length === 0 || nested ? layoutMistake(cluster, document, nested?.line ?? 0) : undefined
    return mistake ?? typeProblem(cluster, document)
  }
  const second = problems.find(({ type, path }) => type === 'repeated' && /^(?:apiVersion|kind)$/.test(path))
  if (second) return { line: second.line, text: 'a second object starts here. Put a line with `---` above it' }
  // kubectl accepts a repeated key.
  const problem = problems.find(({ type }) => type !== 'repeated')
  if (!problem) return unspacedKeys(document)[0] ?? wrongQuantity(document) ?? notBase64(document) ?? unnamed(document)
  if (problem.type === 'wrong-type' && problem.key === 'matchLabels' && problem.wanted.is === 'scalar')
    return {
      line: problem.line,
      text: `${code(problem.parent)} has no ${code('matchLabels')} in ${withArticle(resource.kind)}. Put the labels directly under ${code(problem.parent)}`,
    }
  const isWrongScalar =
    problem.type === 'wrong-type' && problem.wanted.is === 'scalar' && problem.node.children.length === 0
  if (isWrongScalar) return schemaProblem(document, problem)
  const typo = misspelling(problem)
  const isCaseOnly = problem.type === 'unknown-field' && /[A-Z]/.test(problem.key.charAt(0))
  return (
    (isCaseOnly ? typo : undefined) ??
    layoutMistake(cluster, document, problem.line) ??
    typo ??
    schemaProblem(document, problem)
  )
}
