import { concatenation, expression, list } from './parse-expression.ts'
import type { Expression, Statement } from './syntax.ts'
import type { TokenStream } from './token-stream.ts'

const redirections = ['>', '>>', '|'] as const

/** Parses the statements of a block whose `{` has been consumed. */
export function block(tokens: TokenStream): Statement {
  const body: Statement[] = []
  for (;;) {
    tokens.skipTerminators()
    if (tokens.take('}')) return { type: 'block', body }
    if (!tokens.peek()) throw new SyntaxError('Unexpected end of input')
    body.push(statement(tokens))
  }
}

function statement(tokens: TokenStream): Statement {
  tokens.skipNewlines()
  if (tokens.take('{')) return block(tokens)
  if (tokens.take('if')) return ifStatement(tokens)
  if (tokens.take('while')) return { type: 'while', test: condition(tokens), after: false, body: loopBody(tokens) }
  if (tokens.take('do')) return doStatement(tokens)
  if (tokens.take('for')) return forStatement(tokens)
  if (tokens.take('return')) return terminated(tokens, { type: 'return', value: optionalExpression(tokens) })
  for (const word of ['next', 'nextfile', 'break', 'continue'] as const)
    if (tokens.take(word)) return terminated(tokens, { type: word })
  if (tokens.take('exit')) return terminated(tokens, { type: 'exit', code: optionalExpression(tokens) })
  if (tokens.take(';')) return { type: 'block', body: [] }
  return terminated(tokens, simpleStatement(tokens))
}

function ifStatement(tokens: TokenStream): Statement {
  const test = condition(tokens)
  const yes = statement(tokens)
  const { position } = tokens
  tokens.skipTerminators()
  if (tokens.take('else')) return { type: 'if', test, yes, no: statement(tokens) }
  tokens.position = position
  return { type: 'if', test, yes, no: undefined }
}

function doStatement(tokens: TokenStream): Statement {
  const body = statement(tokens)
  tokens.skipTerminators()
  tokens.expect('while')
  return { type: 'while', test: condition(tokens), after: true, body }
}

function forStatement(tokens: TokenStream): Statement {
  tokens.expect('(')
  if (tokens.peek()?.kind === 'name' && tokens.peek(1)?.text === 'in' && tokens.peek(3)?.text === ')') {
    const name = tokens.peek()!.text
    const array = tokens.peek(2)!.text
    tokens.position += 4
    return { type: 'each', name, array, body: statement(tokens) }
  }
  const start = tokens.is(';') ? undefined : simpleStatement(tokens)
  tokens.expect(';')
  const test = tokens.is(';') ? undefined : expression(tokens)
  tokens.expect(';')
  const step = tokens.is(')') ? undefined : simpleStatement(tokens)
  tokens.expect(')')
  return { type: 'for', start, test, step, body: loopBody(tokens) }
}

function condition(tokens: TokenStream): Expression {
  tokens.expect('(')
  const test = expression(tokens)
  tokens.expect(')')
  return test
}

function loopBody(tokens: TokenStream): Statement {
  return tokens.take(';') ? { type: 'block', body: [] } : statement(tokens)
}

function simpleStatement(tokens: TokenStream): Statement {
  if (tokens.take('print')) return printStatement(tokens, false)
  if (tokens.take('printf')) return printStatement(tokens, true)
  if (tokens.take('delete')) {
    const name = tokens.next()!.text
    return { type: 'delete', name, index: tokens.take('[') ? list(tokens, ']') : undefined }
  }
  return { type: 'expression', expression: expression(tokens) }
}

function printStatement(tokens: TokenStream, formatted: boolean): Statement {
  const given: Expression[] = []
  tokens.inPrint = true
  if (tokens.is('(') && enclosesArguments(tokens)) {
    tokens.next()
    given.push(...list(tokens, ')'))
  } else if (!atStatementEnd(tokens) && !redirections.some((way) => tokens.is(way))) {
    do given.push(expression(tokens))
    while (tokens.take(','))
  }
  tokens.inPrint = false
  for (const way of redirections)
    if (tokens.take(way)) return { type: 'print', given, formatted, way, to: concatenation(tokens) }
  return { type: 'print', given, formatted, way: '', to: undefined }
}

/** Whether the `(` at the cursor encloses all arguments, as in `print (a, b)` but not in `print (a) b`. */
function enclosesArguments(tokens: TokenStream): boolean {
  let depth = 0
  for (let offset = 0; ; offset++) {
    const token = tokens.peek(offset)
    if (!token) return false
    if (token.kind !== 'operator') continue
    if (token.text === '(') depth++
    if (token.text === ')' && --depth === 0) {
      const next = tokens.peek(offset + 1)
      return !next || next.kind === 'newline' || [';', '}', ...redirections].includes(next.text)
    }
  }
}

function optionalExpression(tokens: TokenStream): Expression | undefined {
  return atStatementEnd(tokens) ? undefined : expression(tokens)
}

function atStatementEnd(tokens: TokenStream): boolean {
  const token = tokens.peek()
  return !token || token.kind === 'newline' || tokens.is(';') || tokens.is('}')
}

/** Checks that the statement ends at the cursor, consumes an optional `;` and returns the statement. */
function terminated(tokens: TokenStream, parsed: Statement): Statement {
  if (!atStatementEnd(tokens)) throw new SyntaxError(`Unexpected token: ${tokens.peek()!.text}`)
  tokens.take(';')
  return parsed
}
