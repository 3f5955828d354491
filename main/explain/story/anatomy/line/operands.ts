import { byName } from './effects.ts'

const file = 'A file to read'

/** What the operands of common programs are, in order. The last entry stands for all further ones. */
const operands = byName<readonly string[]>({
  'cat, head, tail, less, more, wc, sort, cut, base64, column, diff': [file],
  'grep, egrep, fgrep': ['The pattern to look for', file],
  'jq, yq': ['The expression that picks or changes values', file],
  'awk, sed': ['The script to run on each line', file],
  echo: ['Text to print'],
  'rm, rmdir': ['What to delete'],
  'vi, vim, nano': ['A file to edit'],
  tee: ['A file to write'],
  cd: ['The directory to go to'],
  ls: ['A directory or file to list'],
  'curl, wget': ['An address to call'],
  ping: ['The host to test'],
  sleep: ['How long to wait'],
  export: ['A variable, with its value after ='],
  alias: ['A short name, with its command after ='],
  systemctl: ['What to do, such as status or restart', 'The name of a service'],
  code: ['A file to open in the window’s editor'],
  kubens: ['The namespace to switch to, or - for the previous one'],
  kubectx: ['A context’s name, - for the previous context, or NEW=OLD to rename one'],
})

/** With one of these words, the pattern or script is not the first operand. */
const shifting = byName({
  'grep, egrep, fgrep, sed, awk': /^(?:-\w*[ef]|--(?:reg|exp|file))/,
  'jq, yq': /^(?:-\w*f|--(?:from|arg|slurpfile|rawfile)|(?:e|ea|eval|eval-all)$)/,
})

/** Describes each of a program's operands, by its index. `words` are all the words after the program's name. */
export function operandHelp(program: string, words: readonly string[]): (index: number) => string {
  const known = words.some((word) => shifting.get(program)?.test(word)) ? undefined : operands.get(program)
  return (index) => known?.[Math.min(index, known.length - 1)] ?? `An argument of ${program}`
}
