import { quoteWord } from '../../text/quote.ts'

export const quoted = (word: string): string => quoteWord(word, 'posix')

/** `command` with `text` as its standard input. */
export function withInput(command: string, text: string): string {
  const lines = text.replace(/\n$/, '').split('\n')
  let end = 'EOF'
  while (lines.includes(end)) end += '_'
  return [`${command} <<'${end}'`, ...lines, end].join('\n')
}

/** A lesson's scripts run on the first machine. */
export function onMachine(machine: string, first: string, commands: readonly string[]): readonly string[] {
  if (machine === first || commands.length === 0) return commands
  const script = commands.join('\n')
  return [/['\n]/.test(script) ? withInput(`ssh ${machine} bash`, script) : `ssh ${machine} '${script}'`]
}
