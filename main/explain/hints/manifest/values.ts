/** Says why a value does not have its field's type. */
import type { ManifestFix } from '../../../../preload/contract/manifest-check.ts'
import { resolvePlain } from '../../../api/machinery/codec/yaml-scalar.ts'
import { targetOf } from '../../../api/machinery/codec/yaml-values.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, withArticle } from '../base/advice.ts'
import type { ScalarShape, Shape } from '../base/shape.ts'
import { accepts, isCollection, valueOf, type Document, type SchemaViolation } from './document.ts'
import { shownField } from './field-names.ts'
import type { Mistake } from './mistake.ts'
import { lineRange, nodeRange, scalarFix, valueRange } from './ranges.ts'

type WrongType = SchemaViolation & { readonly type: 'wrong-type' }
type Explanation = Pick<Mistake, 'text' | 'fix'>

const scalarNouns = {
  string: 'a string',
  integer: 'a whole number',
  number: 'a number',
  boolean: '`true` or `false`',
  'string or number': 'a string or a whole number',
}
const numberWords = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

function wrongQuantity(document: Document, { key, node }: WrongType, wanted: Shape): Explanation {
  const { text } = targetOf(node)
  const isCpu = key.endsWith('cpu')
  const [, amount, unit] = /^([\d.]+) ?([kmgtp])(?:i?b|i)$/i.exec(text) ?? []
  const meant = unit && !isCpu ? `${amount}${unit.toUpperCase()}i` : text.replace(/^([\d.]+) (?=\w+$)/, '$1')
  return {
    text: prose`${code(text)} is not a valid quantity. Write it like ${isCpu ? '`500m` or `2`' : '`128Mi` or `1Gi`'}`,
    fix: accepts(wanted, meant) ? scalarFix(document, node, meant) : undefined,
  }
}

function wrongScalar(document: Document, problem: WrongType, wanted: ScalarShape): Explanation {
  const { path, parent, node } = problem
  const { text, kind } = targetOf(node)
  const value = valueOf(node)
  const must = prose`${shownField(path)} must be ${scalarNouns[wanted.type]}`
  if (wanted.format === 'Quantity') return wrongQuantity(document, problem, wanted)
  if (wanted.format === 'bytes')
    return {
      text:
        document.resource?.kind === 'Secret' && parent === 'data'
          ? "the values in a Secret's `data` must be in base64. Encode this value, or put it under `stringData`"
          : prose`${shownField(path)} must be in base64. Encode this value`,
    }
  if (wanted.format?.endsWith('Time'))
    return { text: prose`${shownField(path)} must be a date and time. Write it like \`2025-01-31T12:00:00Z\`` }
  if (wanted.type === 'string') {
    const fix = scalarFix(document, { ...node, kind: node.kind === 'plain' ? 'string' : node.kind }, text, 'Add quotes')
    const example = document.resource?.kind === 'Secret' ? '' : prose`, as in ${code(`"${text}"`)}`
    return { text: prose`${must}. Put the value in quotes${example}`, fix }
  }
  const unquoted = resolvePlain(text)
  if (kind === 'string' && unquoted !== null && String(unquoted) === text && accepts(wanted, unquoted))
    return {
      text: prose`${must}. Remove the quotes around the value`,
      fix: scalarFix(document, node, unquoted, 'Remove the quotes'),
    }
  const spelled = numberWords.indexOf(text.toLowerCase())
  const meant = wanted.type === 'boolean' ? resolvePlain(text.toLowerCase()) : spelled < 0 ? null : spelled
  const change = (problem: Prose, remedy: string): Explanation =>
    meant !== null && accepts(wanted, meant)
      ? { text: prose`${must}, ${problem}. Write ${code(String(meant))}`, fix: scalarFix(document, node, meant) }
      : { text: prose`${must}, ${problem}. ${remedy}` }
  if (wanted.type === 'boolean') return change(prose`not ${code(text)}`, 'Write one of the two, without quotes')
  if (Number.isInteger(value))
    return { text: prose`${code(text)} does not fit in ${shownField(path)}. Use a number with fewer digits` }
  if (typeof value === 'number') return change(prose`but ${code(text)} has a fraction`, 'Round it')
  if (typeof value === 'boolean')
    return change(prose`but YAML reads ${code(text)} as ${code(String(value))}`, 'Write a number')
  return change(prose`but ${code(text)} is text`, 'Write only digits, without a unit')
}

/** Quotes a line's text that YAML has read as `key: value`. */
function quotedPair(document: Document, { node, line }: WrongType): ManifestFix | undefined {
  const isLeaf = node.kind === 'mapping' && node.children.length === 2 && node.children[1]?.line === line
  if (!isLeaf || !/^ *- [^{"'&*!#][^#]*$/.test(document.lines[line] ?? '')) return undefined
  const [{ from }, { to }] = [nodeRange(document, node), lineRange(document, line)]
  const text = document.text.slice(from - document.start, to - document.start)
  return { title: 'Add quotes', edits: [{ from, to, insert: `'${text.replaceAll("'", "''")}'` }] }
}

/** Puts one word in brackets. Several words may be several items. */
function bracketed(document: Document, { node }: WrongType, items: Shape): ManifestFix | undefined {
  if (isCollection(node) || !/^[\w./*-]+$/.test(node.text) || !accepts(items, valueOf(node))) return undefined
  const [edit] = scalarFix(document, node, node.text)?.edits ?? []
  const written = edit && document.text.slice(edit.from - document.start, edit.to - document.start)
  return edit && { title: 'Make it a list', edits: [{ ...edit, insert: `[${written}]` }] }
}

function explained(document: Document, problem: WrongType): Explanation {
  const { wanted, path, parent, key, node } = problem
  const isList = targetOf(node).kind === 'sequence'
  if (wanted.is === 'list')
    return {
      text: prose`${shownField(path)} must be a list. Start each of its items with ${code('- ')}`,
      fix: bracketed(document, problem, wanted.items),
    }
  if (wanted.is !== 'scalar') {
    const field = wanted.is === 'object' ? (wanted.required[0] ?? [...wanted.fields.keys()][0]) : undefined
    const example = field ? prose`fields such as ${code(field)}` : prose`${code('key: value')} pairs`
    const text = isList
      ? prose`must not be a list. Give it ${example}, without dashes`
      : prose`must not be a single value. Give it ${example}`
    return { text: prose`${shownField(path)} ${text}` }
  }
  if (!isCollection(node)) return wrongScalar(document, problem, wanted)
  if (key === 'matchLabels')
    return {
      text: prose`${shownField(parent)} has no ${code(key)} in ${withArticle(document.resource?.kind ?? 'object')}. Put the labels directly under ${shownField(parent)}`,
    }
  const must = prose`${shownField(path)} must be ${scalarNouns[wanted.type]}`
  if (isList) return { text: prose`${must}, not a list. Give it a single value` }
  const remedy = wanted.type === 'string' ? 'If it is text, put it in quotes' : 'Give it a single value'
  return {
    text: prose`${must}, but YAML reads it as ${code('key: value')} pairs. ${remedy}`,
    fix: wanted.type === 'string' ? quotedPair(document, problem) : undefined,
  }
}

export function wrongType(document: Document, problem: WrongType): Mistake {
  return { type: 'wrong-type', line: problem.line, ...valueRange(document, problem), ...explained(document, problem) }
}
