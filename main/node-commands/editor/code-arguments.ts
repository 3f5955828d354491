export const usage = `Usage: code [OPTION]... [FILE]...
Open files of this node in the Editor of Orrery's window. This is not VS Code.
A file that does not exist is created when you save it. A folder, or no FILE,
opens the Editor's list of files.

  -g, --goto FILE:LINE  open the file at this line
  -w, --wait            return only when you have finished with the file
  -h, --help            show this help

To use it for kubectl edit:  export KUBE_EDITOR="code --wait"
`

/** The command line is wrong. */
export class UsageError extends Error {}

export interface CodeArguments {
  readonly wantsHelp: boolean
  readonly waits: boolean
  readonly operands: readonly { readonly path: string; readonly line?: number | undefined }[]
}

const shortNames: Readonly<Record<string, string>> = {
  g: '--goto',
  w: '--wait',
  h: '--help',
  r: '--reuse-window',
  n: '--new-window',
}
/** VS Code's options for choosing a window, or for running as root. They have nothing to do here. */
const harmless = /^--(?:reuse-window|new-window|no-sandbox|disable-gpu|disable-extensions|user-data-dir=.*)$/

export function parseArguments(words: readonly string[]): CodeArguments {
  const end = words.includes('--') ? words.indexOf('--') : words.length
  const [before, after] = [words.slice(0, end), words.slice(end + 1)]
  if (before.includes('-')) throw new UsageError('standard input cannot be opened. Write it to a file, and open that')
  const options = before
    .filter((word) => word.startsWith('-'))
    .flatMap((word) =>
      word.startsWith('--') ? word : Array.from(word.slice(1), (key) => shortNames[key] ?? `-${key}`),
    )
  const unknown = options.find((option) => !Object.values(shortNames).includes(option) && !harmless.test(option))
  if (unknown) throw new UsageError(`there is no option ${unknown}. This is Orrery's editor, not VS Code`)
  const paths = [...before.filter((word) => !word.startsWith('-')), ...after]
  if (paths.includes('')) throw new UsageError('a file name is empty')
  return {
    wantsHelp: options.includes('--help'),
    waits: options.includes('--wait'),
    operands: paths.map((word) => {
      const [, path = word, line] = (options.includes('--goto') && /^(.+?):(\d{1,9})(?::\d*)?$/s.exec(word)) || []
      return { path, line: line === undefined ? undefined : Math.max(1, Number(line)) }
    }),
  }
}
