/** Explains the shell's own words: operators, keywords and redirections. */
import type { HereDoc, Redirection } from 'unbash'
import { parseAllDocuments } from 'yaml'
import type { LineEffect, ExplainedPart } from '../../../../../preload/contract/anatomy.ts'
import { code, prose, unmarked, type Prose } from '../../../../text/marked-text.ts'
import { byName, changes, listed, reads } from './effects.ts'

const meanings = byName({
  '|': 'Sends the output of the command before it to the next command',
  '|&': 'Sends the output and the errors of the command before it to the next command',
  '&&': 'Runs the next command only if the command before it succeeds',
  '||': 'Runs the next command only if the command before it fails',
  ';': 'Ends a command. The next one runs even if it fails',
  '&': 'Runs the command before it in the background',
  '!': 'Turns success into failure, and failure into success',
  time: 'Measures how long the command takes',
  'if, elif': 'Tests whether the next command succeeds',
  then: 'The commands to run if the test succeeds',
  else: 'The commands to run if the test fails',
  fi: 'Ends the if',
  while: 'Repeats as long as the next command succeeds',
  until: 'Repeats until the next command succeeds',
  do: 'The commands to repeat',
  done: 'Ends the loop',
  ';;': 'Ends the commands for one pattern',
  esac: 'Ends the case',
  '(': 'Runs the commands inside in a copy of this shell',
  '{': 'Groups commands',
})

export const shellPart = (start: number, end: number, text: string, help: string): ExplainedPart => ({
  words: [],
  role: 'shell',
  label: '',
  text,
  help,
  start,
  end,
})

/** The operators, keywords and comments in text that belongs to no command. */
export function operatorParts(text: string, offset: number): ExplainedPart[] {
  return [...text.matchAll(/#.*|&&|\|[|&]|;;|\w+|\S/g)].flatMap(({ 0: token, index }) => {
    const isComment = token.startsWith('#')
    const help = isComment ? 'A comment, which the shell ignores' : meanings.get(token)
    const start = offset + index
    return help ? shellPart(start, start + token.length, isComment ? '# …' : token, help) : []
  })
}

/** Names the Kubernetes objects in a here-document. Empty unless every document is one. */
export function objectsIn({ body }: HereDoc): Prose[] {
  if (!/\bkind"?:/.test(body.text)) return []
  const documents = parseAllDocuments(body.text).filter((document) => document.contents?.toString() !== 'null')
  const objects = documents.flatMap((document) => {
    const [kind, name] = [document.get('kind'), document.getIn(['metadata', 'name'])]
    const isObject = document.errors.length === 0 && typeof kind === 'string' && typeof name === 'string'
    return isObject && /^\w+$/.test(kind) ? prose`${kind} ${code(name)}` : []
  })
  return objects.length === documents.length ? objects : []
}

function hereDocumentParts(document: HereDoc, typed: string): ExplainedPart[] {
  const { pos, end, delimiter, body, closing } = document
  const last = delimiter?.value ?? ''
  const expansion = delimiter?.quoted ? 'They are taken as written' : 'The shell fills in their variables'
  const lines = body.text.split('\n').length - (body.text.endsWith('\n') ? 1 : 0)
  const objects = objectsIn(document)
  const contents = objects.length > 0 ? `, with ${unmarked(listed(objects))}` : ''
  return [
    shellPart(pos, end, typed, `The lines up to ${last || 'an end word'} are the command’s input. ${expansion}`),
    // The text itself is left out, because it may be long, or hold a Secret.
    ...(body.text
      ? [shellPart(body.pos, body.end, `${lines} line${lines === 1 ? '' : 's'}`, `The input${contents}`)]
      : []),
    ...(closing ? [shellPart(closing.pos, closing.end, last, 'Ends the input')] : []),
  ]
}

const streamNames: Readonly<Record<string, string>> = { '0': 'the input', '1': 'the output', '2': 'the errors' }

export function explainRedirection(node: Redirection, line: string): { parts: ExplainedPart[]; effect: LineEffect } {
  const typed = line.slice(node.pos, node.end)
  if (node.type === 'HereDoc') return { parts: hereDocumentParts(node, typed), effect: reads }
  const only = (help: string, effect = reads, text = typed): { parts: ExplainedPart[]; effect: LineEffect } => ({
    parts: [shellPart(node.pos, node.end, text, help)],
    effect,
  })
  if (node.type === 'HereString') return only('The word after it is the command’s input', reads, '<<< …')
  const { operator, descriptor } = node
  const target = node.target?.value ?? ''
  if (operator === '<' || operator === '<&') return only('The command reads its input from there')
  const number = descriptor?.type === 'FileDescriptor' ? String(descriptor.value) : '1'
  const stream = operator.startsWith('&')
    ? 'the output and the errors'
    : (streamNames[number] ?? `descriptor ${number}`)
  if (operator === '>&' && /^(?:\d+|-)$/.test(target))
    return only(
      target === '-' ? `Closes ${stream}` : `Sends ${stream} to the same place as ${streamNames[target] ?? target}`,
    )
  if (target === '/dev/null') return only(`Discards ${stream}`)
  if (target === '' || /^\/dev\/(?:std(?:out|err)|tty)$/.test(target) || /^>\(/.test(target))
    return only(`Sends ${stream} to what follows`)
  if (operator.endsWith('>>')) return only(`Adds ${stream} to a file`, changes(prose`Adds to the file ${code(target)}`))
  if (operator === '<>')
    return only('Opens a file to read and write', changes(prose`Opens ${code(target)} for writing`))
  return only(`Writes ${stream} to a file`, changes(prose`Writes the file ${code(target)}, and replaces what it held`))
}
