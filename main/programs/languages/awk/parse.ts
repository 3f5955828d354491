import { expression } from './parse-expression.ts'
import { block } from './parse-statement.ts'
import type { AwkFunction, AwkProgram, Rule } from './syntax.ts'
import { TokenStream } from './token-stream.ts'
import { tokenize } from './tokenize.ts'

/** Parses a program. Throws SyntaxError. */
export function parseAwk(source: string, busybox: boolean): AwkProgram {
  const all = tokenize(source, busybox)
  const tokens = new TokenStream(all)
  const patterns = all.filter(({ kind }) => kind === 'pattern').map(({ text }) => text)
  const rules: Rule[] = []
  const functions = new Map<string, AwkFunction>()
  for (;;) {
    tokens.skipTerminators()
    if (!tokens.peek()) return { rules, functions, patterns }
    if (tokens.take('function') || tokens.take('func')) {
      const name = tokens.next()?.text ?? ''
      functions.set(name, functionDefinition(tokens))
    } else rules.push(rule(tokens))
  }
}

function functionDefinition(tokens: TokenStream): AwkFunction {
  tokens.expect('(')
  const parameters: string[] = []
  while (!tokens.take(')')) {
    const token = tokens.next()
    if (!token) throw new SyntaxError('Unexpected end of input')
    if (token.kind === 'name') parameters.push(token.text)
  }
  tokens.skipNewlines()
  tokens.expect('{')
  return { parameters, body: block(tokens) }
}

function rule(tokens: TokenStream): Rule {
  const when = tokens.take('BEGIN') ? 'begin' : tokens.take('END') ? 'end' : 'line'
  if (when !== 'line') {
    tokens.skipNewlines()
    tokens.expect('{')
    return { when, from: undefined, to: undefined, body: block(tokens) }
  }
  const from = tokens.is('{') ? undefined : expression(tokens)
  const to = from && tokens.take(',') ? expression(tokens) : undefined
  return { when, from, to, body: tokens.take('{') ? block(tokens) : undefined }
}
