import { parseArgs } from 'node:util'
import { withoutEscapes } from '../explain/story/share/without-escapes.ts'
import { askHolder, type StoryRequest } from '../lab/checkpoints/control.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { printable } from '../lab/rehearsal/reports/printable.ts'
import { clockText } from '../text/time.ts'
import { answerTimeoutMs, runningLab } from './running-lab.ts'
import { formatTable } from './table.ts'

export const usage = `Print a story of a running lab as Markdown, as the window's Share saves it.

Usage:
  orrery story [LAB]            the last story
  orrery story [LAB] --list     the stories since the lab started, newest first
  orrery story [LAB] --id ID    one of those

LAB defaults to the lab of this shell (ORRERY_LAB, or a lab's KUBECONFIG), or else to the only one that is running.
In a terminal, Markdown's backslash escapes are left out. A pipe or a file gets them.
Secrets' values are masked. A headless lab keeps no stories, unless it has --allow-assistant.

Exit codes: 0 printed, 1 there is no story to print, 2 wrong usage
`

const options = {
  list: { type: 'boolean' },
  id: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const

async function textOf(name: string | undefined, story: StoryRequest['story']): Promise<string> {
  const { folder, pid, ...lab } = runningLab(name)
  const signal = AbortSignal.timeout(answerTimeoutMs)
  const { isHidden, stories, markdown } = await askHolder(folder, lab.name, pid, { folder, story }, signal)
  if (isHidden) throw new Error('stories are hidden for this task of a lesson or an exam')
  if (markdown) return printable((process.stdout.isTTY ? withoutEscapes(markdown) : markdown).trimEnd().split('\n'))
  if (story.id !== undefined) throw new Error(`there is no story "${story.id}"; "orrery story --list" lists them`)
  if (!stories?.length)
    throw new Error('there is no story since the lab started; a command that changes something has one')
  const rows = stories.map(({ id, startedAt, subject }) => [id, clockText(startedAt), subject])
  return formatTable(['ID', 'LAB TIME', 'STORY'], rows)
}

/** `orrery story`. */
export async function storyCommand(argv: readonly string[]): Promise<number> {
  try {
    const { values: flags, positionals } = parseArgs({ args: [...argv], options, allowPositionals: true })
    if (flags.help) return (process.stdout.write(usage), 0)
    if (positionals.length > 1) throw new LabUsageError('expected at most one lab name')
    if (flags.id === '') throw new LabUsageError('--id is empty')
    if (flags.list && flags.id) throw new LabUsageError('use --list or --id, not both')
    process.stdout.write(await textOf(positionals[0], { list: flags.list, id: flags.id }))
    return 0
  } catch (error) {
    const { message, code = '' } = error as NodeJS.ErrnoException
    process.stderr.write(printable([`orrery story: ${message.split('\n')[0]}`]))
    return error instanceof LabUsageError || code.startsWith('ERR_PARSE_ARGS') ? 2 : 1
  }
}
