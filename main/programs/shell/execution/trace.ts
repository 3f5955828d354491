import type { Interpreter } from './interpreter.ts'
import { quoteIfNeeded } from '../expansion/quoting.ts'
import { ShellError } from '../shell-error.ts'

/** Prints one line of `set -x`. */
export async function trace({ state, expansion, context }: Interpreter, line: string): Promise<void> {
  const { status } = state
  let prompt = state.get('PS4') ?? ''
  state.options.delete('xtrace')
  try {
    prompt = await expansion.document(prompt)
  } catch (error) {
    if (!(error instanceof ShellError)) throw error
  } finally {
    state.options.add('xtrace')
    state.status = status
  }
  const bash = state.flavour === 'bash'
  const descriptor = (bash && Number(state.get('BASH_XTRACEFD'))) || 2
  await context.write(
    descriptor,
    `${bash ? ([...prompt][0] ?? '').repeat(state.traceDepth - 1) : ''}${prompt}${line}\n`,
  )
}

export function traceWords(shell: Interpreter, words: readonly string[]): Promise<void> {
  return trace(shell, (shell.state.flavour === 'dash' ? words : words.map(quoteIfNeeded)).join(' '))
}

/** Of the three shells, only bash traces compound commands. */
export function traceCompound(shell: Interpreter, line: () => string): Promise<void> | undefined {
  return shell.state.flavour === 'bash' && shell.state.options.has('xtrace') ? trace(shell, line()) : undefined
}
