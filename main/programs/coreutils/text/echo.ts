import type { Program } from '../../../node/runtime/processes/program.ts'
import { unescapeAll } from '../../shell/builtins/printf.ts'

/** Returns echo's output. Backslash escapes are interpreted only with -e. */
function echoText(words: readonly string[]): string {
  let newline = true
  let escapes = false
  let at = 0
  for (; at < words.length; at++) {
    const word = words[at]!
    if (!/^-[neE]+$/.test(word)) break
    for (const letter of word.slice(1)) {
      if (letter === 'n') newline = false
      if (letter === 'e') escapes = true
      if (letter === 'E') escapes = false
    }
  }
  const text = words.slice(at).join(' ')
  if (!escapes) return text + (newline ? '\n' : '')
  const escaped = unescapeAll(text)
  return escaped.text + (newline && !escaped.stop ? '\n' : '')
}

export const echo: Program = async (context) => {
  await context.stdout.write(echoText(context.argv.slice(1)))
  return 0
}
