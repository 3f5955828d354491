import { encodeBytes } from '../../kernel/byte-text.ts'
import { nullFile } from '../../node/runtime/processes/open-file.ts'
import { Pipe } from '../../node/runtime/processes/pipe.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { captureOutput } from '../../programs/shell/execution/capture.ts'
import { adviceFor } from '../host/missing-tools.ts'
import { manualIndex } from '../../programs/lib/manual-index.ts'
import { manOptions } from './options.ts'

const help = `Usage: man [SECTION] COMMAND...
Show what a command supports on this node. For a subcommand: man kubectl-create-secret

  -k, --apropos   list the commands whose name or summary contains a word
  -f, --whatis    show only the summary
`
const withSubcommands = ['kubectl', 'kubeadm', 'crictl', 'etcdctl']
const notFound = 16

/** Finds the path of a simulated executable, ignoring user scripts of the same name. */
const installed = ({ files }: ProcessContext, name: string): string | undefined =>
  ['/usr/bin', '/usr/sbin', '/usr/local/bin']
    .map((folder) => `${folder}/${name}`)
    .find((path) => {
      const inode = files.find(path)
      return inode?.kind === 'file' && inode.program !== undefined
    })

export const man: Program = async (context) => {
  const options = await readOptions(context, manOptions)
  const { flags } = options
  const words = options.operands.filter((word, at, all) => at > 0 || all.length === 1 || !/^\d$/.test(word))
  if (flags.has('h')) {
    await context.stdout.write(help)
    return 0
  }
  if (words.length === 0) {
    await context.stderr.write("What manual page do you want?\nFor example, try 'man man'.\n")
    return 1
  }
  let code = 0
  const isSearch = flags.has('k') || flags.has('f')
  for (const topic of !isSearch && withSubcommands.includes(words[0]!) ? [words.join(' ')] : words) {
    const text = isSearch ? search(context, topic, flags.has('k')) : await pageOf(context, topic)
    if (text) await (isSearch ? context.stdout.write(text) : show(context, text))
    else {
      const advice = adviceFor(topic)
      await context.stderr.write(
        isSearch ? `${topic}: nothing appropriate.\n` : `No manual entry for ${topic}${advice ? `; ${advice}` : ''}\n`,
      )
      code = notFound
    }
  }
  return code
}

function search(context: ProcessContext, word: string, inSummaries: boolean): string {
  return [...manualIndex]
    .filter(([name, { summary }]) =>
      inSummaries ? `${name} ${summary}.`.toLowerCase().includes(word.toLowerCase()) : name === word,
    )
    .filter(([name]) => installed(context, name))
    .map(([name, { summary }]) => `${`${name} (1)`.padEnd(20)} - ${summary}\n`)
    .join('')
}

async function pageOf(context: ProcessContext, topic: string): Promise<string | undefined> {
  const tool = withSubcommands.find(
    (each) => topic.startsWith(each) && /^[ -][a-z][a-z -]*$/.test(topic.slice(each.length)),
  )
  const name = tool ?? topic
  const entry = manualIndex.get(name)
  const path = entry && installed(context, name)
  if (!entry || !path) return undefined
  const body =
    entry.synopsis === undefined
      ? await ownHelp(context, path, tool ? topic.slice(tool.length + 1) : '')
      : `Usage: ${name} ${entry.synopsis}`
  if (body === undefined) return undefined
  const title = topic.replaceAll(' ', '-')
  const indented = body.trimEnd().replace(/^(?=.)/gm, '       ')
  return `${title.toUpperCase()}(1)\n\nNAME\n       ${title} - ${entry.summary}\n\nDESCRIPTION\n${indented}\n`
}

/**
 * Lists the ways to split a man page name into subcommands. A dash may separate two subcommands or be part of one, such
 * as `port-forward`.
 */
function spellings(subcommand: string): string[] {
  const [first = '', ...rest] = subcommand.split('-')
  if (rest.length === 0 || rest.length > 4) return [subcommand]
  return spellings(rest.join('-')).flatMap((tail) => [`${first} ${tail}`, `${first}-${tail}`])
}

async function ownHelp(context: ProcessContext, path: string, subcommand: string): Promise<string | undefined> {
  for (const spelling of spellings(subcommand)) {
    const output = captureOutput()
    const argv = [path, ...spelling.split(' ').filter(Boolean), '--help']
    const code = await context.spawn(argv, { files: [nullFile, output.file, output.file] }).wait()
    if (subcommand === '' || (code === 0 && output.text().includes(`${path.split('/').at(-1)} ${spelling}`)))
      return output.text()
  }
  return undefined
}

async function show(context: ProcessContext, page: string): Promise<void> {
  const pager = installed(context, 'less')
  if (!pager || !context.descriptors[1]?.terminal) return context.stdout.write(page)
  const pipe = new Pipe()
  pipe.writer.retain()
  const child = context.spawn([pager], { files: [pipe.reader, context.descriptors[1], context.descriptors[2]] })
  pipe.push(encodeBytes(page))
  pipe.writer.release()
  await child.wait()
}
