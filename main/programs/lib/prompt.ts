import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const answerLengthMax = 1_024

/** Prints a prompt and reads one line. Returns undefined at end of input. */
export async function prompt(
  { stdin, stdout }: Pick<ProcessContext, 'stdin' | 'stdout'>,
  question: string,
): Promise<string | undefined> {
  await stdout.write(question)
  let answer = ''
  while (!/[\n\r]/.test(answer) && answer.length < answerLengthMax) {
    const bytes = await stdin.read(1)
    if (!bytes) break
    answer += new TextDecoder().decode(bytes)
  }
  return answer === '' ? undefined : answer.trim()
}
