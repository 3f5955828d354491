import { read } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, syntax } from '../base/advice.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import type { KubectlRun } from './run.ts'

/** Flags whose values often have spaces. */
const textFlags = ['schedule', 'from-literal', 'env', 'description', 'annotations', 'annotation']
/** Flags whose values are JSON or YAML, in which double quotes are part of the value. */
const documentFlags = ['patch', 'overrides']

/** Quotes a value that the shell has split. It reads the typed words, because the shell has expanded `*` in `argv`. */
export function unquotedValue({ root, typedWords, end, argv }: KubectlRun): SyntaxRepairs | undefined {
  if (typedWords.length === 0 || typedWords.some(({ text }) => /[$`]/.test(text))) return undefined
  const words = typedWords.map(({ value }) => value).with(0, argv[0] ?? '')
  const typed = read(root, words)
  for (const { flag, index, length, value } of typed.flags) {
    const last = index + length - 1
    if (!flag || !value) continue
    const start = typedWords[last]?.text ?? ''
    const isDocument = documentFlags.includes(flag.name) && /^[^']*[:,{[]$/.test(start)
    if (!isDocument && (!textFlags.includes(flag.name) || /["']/.test(start))) continue
    let count = 0
    while (typed.args.some((word) => word.index === last + count + 1)) count++
    const parts = isDocument ? typedWords.map(({ text }) => text) : words
    const rest = parts.slice(last + 1, last + 1 + count)
    const isWhole = flag.name === 'schedule' ? count === 4 : count > 0 && count < typed.args.length
    // Another pair needs a flag of its own.
    if (!isWhole || rest.some((word) => word.includes(isDocument ? "'" : '='))) continue
    const files = end === typed.end ? '' : prose`, and replaced ${code('*')} with file names`
    const certain = syntax(
      prose`The shell split the value of ${code(`--${flag.name}`)} at its spaces${files}. Put the value in ${isDocument ? 'single ' : ''}quotes`,
      words.toSpliced(last, count + 1, [parts[last], ...rest].join(' ')),
    )
    return { repairs: [[certain]], certain, otherwise: syntax(certain.text) }
  }
  return undefined
}
