import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { LineInput } from './line-input.ts'

export async function askPassword(
  context: ProcessContext,
  prompt: string,
  input = new LineInput(context),
): Promise<string> {
  const { terminal } = context
  await context.stderr.write(prompt)
  if (terminal) terminal.echo = false
  const password = (await input.next()) ?? ''
  if (terminal) terminal.echo = true
  await context.stderr.write('\n')
  return password
}
