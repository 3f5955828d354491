/** What a button's command says about where and when it can run. These are guesses, made without a shell. */

export const needsKubeconfig = (text: string): boolean => /^\s*(?:kubectl|k|helm)\s/.test(text)

export const entersContainer = (line: string): boolean => /\s(?:-it|-ti|--tty)\b/.test(line)

const endless = [
  /\b(?:watch|port-forward|kubectl proxy)(?:\s|$)|\s--follow\b/,
  /\bsleep inf|\bwhile (?:true|:)/,
  /\b(?:get|events)\s[^|;&]*(?<=\s)-A?w\b/,
  /\b(?:logs|tail|journalctl)\s[^|;&]*(?<=\s)-[a-z]*f/i,
]

/** Whether a line runs until somebody stops it. */
export const isEndless = (line: string): boolean => endless.some((pattern) => pattern.test(line))

/** Whether `line` is one or several whole lines of one of the texts. */
export function isAmong(texts: Iterable<string>, line: string): boolean {
  const asLines = (text: string): string => `\n${text}\n`.replace(/\s*\n\s*/g, '\n')
  return [...texts].some((text) => asLines(text).includes(asLines(line)))
}

/** Finds the variables, as `$name`, and the commands that a text uses without defining them. */
export function namesUsedBy(text: string): string[] {
  const code = text.replace(/("(?:\\.|[^"\\])*")|'[^']*'|\\./gs, '$1')
  const all = (pattern: RegExp): string[] => [...code.matchAll(pattern)].map(([, name = '']) => name)
  const variables = [...all(/(?<![^\s;&|(])(\w+)=/g), ...all(/\b(?:for|read(?: -r)?) (\w+)/g)].map((name) => `$${name}`)
  const defined = new Set([...variables, ...all(/\balias ([\w-]+)=/g), ...all(/(?<![\w-])([\w-]+) ?\(\)/g)])
  const commands = all(/(?:^|[;&|(\n]|\b(?:do|then|else) )[ \t]*([\w-]+)(?![\w=-])/g)
  return [...all(/\$\{?(\w+)/g).map((name) => `$${name}`), ...commands].filter((name) => !defined.has(name))
}
