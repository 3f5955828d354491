/** Parses awk expressions by recursive descent, with one function per precedence level, lowest first. */

import type { Expression } from './syntax.ts'
import type { TokenStream } from './token-stream.ts'
import { keywords } from './tokenize.ts'

export function expression(tokens: TokenStream): Expression {
  const test = or(tokens)
  if (tokens.take('?')) {
    const yes = expression(tokens)
    tokens.expect(':')
    return { type: 'choice', test, yes, no: expression(tokens) }
  }
  const operator = tokens.peek()?.text ?? ''
  if (/^(?:[-+*/%^]|\*\*)?=$/.test(operator) && tokens.peek()!.kind === 'operator') {
    if (test.type !== 'variable' && test.type !== 'element' && test.type !== 'field')
      throw new SyntaxError('Unexpected token: =')
    tokens.next()
    return { type: 'assign', operator: operator.slice(0, -1), target: test, value: expression(tokens) }
  }
  return test
}

function or(tokens: TokenStream): Expression {
  let left = and(tokens)
  while (tokens.take('||')) {
    tokens.skipNewlines()
    left = { type: 'binary', operator: '||', left, right: and(tokens) }
  }
  return left
}

function and(tokens: TokenStream): Expression {
  let left = membership(tokens)
  while (tokens.take('&&')) {
    tokens.skipNewlines()
    left = { type: 'binary', operator: '&&', left, right: membership(tokens) }
  }
  return left
}

function membership(tokens: TokenStream): Expression {
  let left = matching(tokens)
  while (tokens.is('in')) {
    tokens.next()
    left = { type: 'in', index: [left], array: tokens.next()!.text }
  }
  return left
}

function matching(tokens: TokenStream): Expression {
  let left = comparison(tokens)
  while (tokens.is('~') || tokens.is('!~'))
    left = { type: 'binary', operator: tokens.next()!.text, left, right: comparison(tokens) }
  return left
}

function lvalue(tokens: TokenStream): Expression | undefined {
  return tokens.is('$') || (tokens.peek()?.kind === 'name' && !keywords.has(tokens.peek()!.text))
    ? primary(tokens)
    : undefined
}

function comparison(tokens: TokenStream): Expression {
  let left = concatenation(tokens)
  while (tokens.is('|') && tokens.peek(1)?.text === 'getline') {
    tokens.position += 2
    left = { type: 'getline', from: '|', source: left, target: lvalue(tokens) }
  }
  const operator = tokens.peek()?.kind === 'operator' ? tokens.peek()!.text : ''
  if (['<', '<=', '==', '!=', '>=', '>'].includes(operator) && !(operator === '>' && tokens.inPrint)) {
    tokens.next()
    return { type: 'binary', operator, left, right: concatenation(tokens) }
  }
  return left
}

function startsOperand(tokens: TokenStream): boolean {
  const token = tokens.peek()
  if (!token) return false
  if (token.kind === 'number' || token.kind === 'string' || token.kind === 'function' || token.kind === 'applied')
    return true
  if (token.kind === 'name') return !keywords.has(token.text)
  return token.kind === 'operator' && ['$', '!', '(', '++', '--'].includes(token.text)
}

export function concatenation(tokens: TokenStream): Expression {
  let left = additive(tokens)
  while (startsOperand(tokens)) left = { type: 'binary', operator: ' ', left, right: additive(tokens) }
  return left
}

function additive(tokens: TokenStream): Expression {
  let left = multiplicative(tokens)
  while (tokens.is('+') || tokens.is('-'))
    left = { type: 'binary', operator: tokens.next()!.text, left, right: multiplicative(tokens) }
  return left
}

function multiplicative(tokens: TokenStream): Expression {
  let left = unary(tokens)
  while (tokens.is('*') || tokens.is('/') || tokens.is('%'))
    left = { type: 'binary', operator: tokens.next()!.text, left, right: unary(tokens) }
  return left
}

function unary(tokens: TokenStream): Expression {
  for (const operator of ['!', '-', '+'])
    if (tokens.take(operator)) return { type: 'unary', operator, operand: unary(tokens) }
  return power(tokens)
}

function power(tokens: TokenStream): Expression {
  const left = postfix(tokens)
  if (tokens.take('^') || tokens.take('**')) return { type: 'binary', operator: '^', left, right: unary(tokens) }
  return left
}

function postfix(tokens: TokenStream): Expression {
  if (tokens.take('++')) return { type: 'step', by: 1, prefix: true, target: postfix(tokens) }
  if (tokens.take('--')) return { type: 'step', by: -1, prefix: true, target: postfix(tokens) }
  const operand = primary(tokens)
  if (operand.type === 'variable' || operand.type === 'element' || operand.type === 'field') {
    if (tokens.take('++')) return { type: 'step', by: 1, prefix: false, target: operand }
    if (tokens.take('--')) return { type: 'step', by: -1, prefix: false, target: operand }
  }
  return operand
}

/** Parses comma-separated expressions and the closing token `end`. */
export function list(tokens: TokenStream, end: string): Expression[] {
  const { inPrint } = tokens
  tokens.inPrint = false
  const given: Expression[] = []
  tokens.skipNewlines()
  if (!tokens.is(end)) {
    do {
      tokens.skipNewlines()
      given.push(expression(tokens))
    } while (tokens.take(','))
  }
  tokens.skipNewlines()
  tokens.expect(end)
  tokens.inPrint = inPrint
  return given
}

function primary(tokens: TokenStream): Expression {
  const token = tokens.next()
  if (!token) throw new SyntaxError('Unexpected end of input')
  if (token.kind === 'number') return { type: 'number', value: Number(token.text) }
  if (token.kind === 'string') return { type: 'string', value: token.text }
  if (token.kind === 'pattern') return { type: 'pattern', source: token.text }
  if (token.kind === 'function')
    return { type: 'call', name: token.text, given: tokens.take('(') ? list(tokens, ')') : [] }
  if (token.kind === 'applied') {
    tokens.next()
    return { type: 'apply', name: token.text, given: list(tokens, ')') }
  }
  if (token.text === 'getline') {
    const target = lvalue(tokens)
    if (!tokens.take('<')) return { type: 'getline', from: '', source: undefined, target }
    return { type: 'getline', from: '<', source: primary(tokens), target }
  }
  if (token.text === '$')
    return { type: 'field', index: tokens.is('++') || tokens.is('--') ? postfix(tokens) : primary(tokens) }
  if (token.text === '(') {
    const given = list(tokens, ')')
    if (given.length === 1) return given[0]!
    if (!tokens.take('in')) throw new SyntaxError('Unexpected token: )')
    return { type: 'in', index: given, array: tokens.next()!.text }
  }
  if (token.kind === 'name' && !keywords.has(token.text)) {
    if (tokens.take('[')) return { type: 'element', name: token.text, index: list(tokens, ']') }
    return { type: 'variable', name: token.text }
  }
  throw new SyntaxError(`Unexpected token: ${token.text}`)
}
