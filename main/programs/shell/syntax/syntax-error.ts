import type { ParseError } from 'unbash'
import { ShellExit } from '../execution/control-flow.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import type { ShellFlavour } from '../state.ts'

/**
 * Reports a syntax error, which exits a non-interactive shell. bash continues if the error is in `eval` or `source`.
 */
export async function reportSyntaxError(shell: Interpreter, error: ParseError): Promise<void> {
  const { context, state, position } = shell
  const { source } = position
  const bash = state.flavour === 'bash'
  const text = syntaxErrorText(error, state.flavour)
  shell.trail.syntaxError(state.flavour)
  const atEnd = /end of file/.test(text) || (!bash && /quoted string/.test(text))
  position.offset = atEnd ? source.text.length : error.pos
  if (!bash || (state.interactive && source.kind !== 'file')) await shell.printError(text)
  else {
    // bash adds a missing final newline, so it reports an unexpected end of file one line later.
    const line = position.line + (atEnd && !source.text.endsWith('\n') ? 1 : 0)
    const origin = { argument: '-c: ', eval: 'eval: ', trap: 'trap: ' }[source.kind as string] ?? ''
    const prefix = `${state.interactive ? 'bash: ' : ''}${source.file ?? state.name}: ${origin}line ${line}: `
    const start = source.text.lastIndexOf('\n', error.pos - 1) + 1
    const quoted = text.includes('near') ? `${prefix}\`${source.text.slice(start).split('\n', 1)[0]}'\n` : ''
    await context.stderr.write(`${prefix}${text}\n${quoted}`)
  }
  // For an unterminated quote, bash keeps the previous exit status if it was nonzero.
  state.status = (text.includes('looking for matching') && state.status) || 2
  const survives = bash && (source.kind === 'eval' || source.kind === 'file' || source.kind === 'trap')
  if (!state.interactive && !survives) throw new ShellExit(state.status)
}

/** Returns each shell's message for a parse error. */
function syntaxErrorText(error: { readonly message: string }, flavour: ShellFlavour): string {
  const { message } = error
  if (message === 'unexpected redirection')
    return flavour === 'dash' ? 'Syntax error: redirection unexpected' : `syntax error: ${message}`
  if (message.startsWith('bad '))
    return flavour === 'dash' ? `Syntax error: B${message.slice(1)}` : `syntax error: ${message}`
  const token = /unexpected token '(.*)'/.exec(message)?.[1]
  if (token !== undefined)
    return {
      bash: `syntax error near unexpected token \`${token}'`,
      dash: `Syntax error: "${token}" unexpected`,
      ash: `syntax error: unexpected "${token}"`,
    }[flavour]
  if (/unterminated (?:double|single) quote/.test(message)) {
    const quote = message.includes('double') ? '"' : "'"
    return {
      bash: `unexpected EOF while looking for matching \`${quote}'`,
      dash: 'Syntax error: Unterminated quoted string',
      ash: 'syntax error: unterminated quoted string',
    }[flavour]
  }
  const expected = /expected '([^']+)'/.exec(message)?.[1]
  const tail = expected === undefined ? '' : ` (expecting "${expected}")`
  return {
    bash: 'syntax error: unexpected end of file',
    dash: `Syntax error: end of file unexpected${tail}`,
    ash: `syntax error: unexpected end of file${tail}`,
  }[flavour]
}
