import { Pipe } from '../../../node/runtime/processes/pipe.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { refusal } from '../../lib/option-scan.ts'
import { linesOf, printError } from '../../lib/text-input.ts'

/** The colours of Debian's /etc/colordiffrc, by the start of a line. */
const colours: readonly (readonly [RegExp, string])[] = [
  [/^(?:diff |--- \S|\+\+\+ |Only in )/, '1;37'],
  [/^[+>]/, '0;32'],
  [/^(?:<|-(?!--$))/, '0;31'],
  [/^(?:@@|\d)/, '0;36'],
]

/** colordiff: runs diff, or filters a diff on standard input, and colours the result unless it goes to a file. */
export const colordiff: Program = async (context) => {
  const given = context.argv.slice(1)
  const own = given.find((word) =>
    /^--(?:difftype|fakeexitcode|verifymode|color-patches|color-term-output-only)/.test(word),
  )
  if (own) throw refusal(context, own.split('=')[0]!, 2)
  const mode = given.findLast((word) => word.startsWith('--color='))?.slice('--color='.length)
  const words = given.filter((word) => !word.startsWith('--color='))
  const output = context.descriptors[1]
  const isPlain = mode === 'auto' ? !output?.terminal : /^(?:no|never)$/.test(mode ?? '') || output?.inode !== undefined
  const print = (line: string): Promise<void> => {
    const colour = isPlain ? undefined : colours.find(([start]) => start.test(line))?.[1]
    return context.stdout.write(colour ? `\x1b[${colour}m${line}\x1b[0;0m\n` : `${line}\n`)
  }
  if (words.length === 0) {
    for await (const { text } of linesOf(context.stdin)) await print(text)
    return 0
  }
  if (!context.which('diff')) {
    await printError(context, 'diff: not found')
    return 2
  }
  const pipe = new Pipe()
  pipe.reader.retain()
  const child = context.spawn(['diff', ...words], { files: context.descriptors.with(1, pipe.writer) })
  for await (const { text } of linesOf({ read: async (limit) => pipe.reader.read(limit), owner: context }))
    await print(text)
  return child.wait()
}
