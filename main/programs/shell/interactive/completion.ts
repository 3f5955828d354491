import { choicesCommand, commonestFirst, candidate, type Choices } from '../../../api/machinery/flags/candidate.ts'
import { maskCredentialWords } from '../../../api/machinery/masking/credentials.ts'
import { latencyMaxMs } from '../../../kernel/instant-queue.ts'
import { FileError } from '../../../node/file-error.ts'
import { baseName } from '../../../node/runtime/files/path.ts'
import { nullFile } from '../../../node/runtime/processes/open-file.ts'
import { ExecError } from '../../../node/runtime/processes/program.ts'
import { manualIndex } from '../../lib/manual-index.ts'
import { builtinIndex } from '../builtins/builtin-index.ts'
import { builtinInterfaces } from '../builtins/builtin-interfaces.ts'
import { captureOutput } from '../execution/capture.ts'
import { imageCandidates } from './completion-images.ts'
import { extend, type Candidate, type Offer } from './completion-offer.ts'
import { partialCommand, type PartialCommand } from './completion-words.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import type { Completion } from './line-editor.ts'

/** Commands and keywords that take another command as their argument, mapped to their options that take a value. */
const wrappers = new Map<string, readonly string[]>([
  ['sudo', ['-u', '-g']],
  ['watch', ['-n', '--interval']],
  ['xargs', ['-n', '-I', '-P']],
  ...'time env nohup exec command which type if then else do while until ! {'
    .split(' ')
    .map((name) => [name, []] as const),
])
const commonCommands = 'kubectl k helm help ls cat cd vim nano ssh curl grep watch clear'.split(' ')
/** The programs that answer `choicesCommand`. */
const rankingPrograms = ['kubectl', 'helm']
/** The bits of cobra's completion directive. */
const directives = { error: 1, noSpace: 2, noFiles: 4, extensions: 8 }
/** Kept short, because the prompt blocks while kubectl completion waits for the API server. */
const kubectlTimeoutMs = 2_000

/** Computes the Tab completion at the end of `line`, as plain bash does. */
export async function complete(shell: Interpreter, line: string): Promise<Completion> {
  const command = partialCommand(line)
  const found = printable(await candidates(shell, command, cobraCandidates)).filter(({ text }) =>
    text.startsWith(command.word),
  )
  const { remove = 0, insert = '' } = extend(line, found) ?? {}
  // Only a backslash at the cursor is ever removed, and this editor keeps it.
  return {
    insert: remove > 0 ? (/^\\(.*)/.exec(insert)?.[1] ?? '') : insert,
    choices: found.map(({ label }) => label).sort(),
  }
}

/** What Tab offers at the end of `line`, in a terminal that takes marks. */
export async function offerChoices(shell: Interpreter, line: string): Promise<Offer> {
  return { line, candidates: printable(await candidates(shell, partialCommand(line), rankedCandidates)) }
}

/** Names come from the cluster and from files, and must not carry control characters to the terminal. */
function printable(found: readonly Candidate[]): Candidate[] {
  const byText = new Map<string, Candidate>()
  for (const each of found)
    if (!byText.has(each.text) && !/\p{Cc}/u.test(each.text))
      byText.set(each.text, {
        ...each,
        description: each.description?.replace(/\p{Cc}+/gu, ' ').slice(0, 120) || undefined,
      })
  return [...byText.values()]
}

/** Asks a program for the candidates of its last argument. */
type Ask = (shell: Interpreter, program: string, args: readonly string[], word: string) => Promise<Candidate[]>

async function candidates(
  shell: Interpreter,
  { words, word, redirected }: PartialCommand,
  ask: Ask,
): Promise<Candidate[]> {
  const { state } = shell
  if (/^\$\w*$/.test(word)) return state.variables.names().map((name) => candidate(`$${name}`))
  if (redirected) return paths(shell, word)
  const [command, ...args] = innermostCommand(shell, words)
  if (command === undefined) return word.includes('/') ? paths(shell, word) : commands(shell)
  const name = baseName(command)
  const program = state.completers.get(name)
  if (program) return ask(shell, program, args, word)
  if (name === 'cd') return paths(shell, word).filter(({ partial }) => partial)
  if (name === 'ssh') return hosts(shell, word).map((text) => candidate(text))
  const remotes = name === 'scp' ? hosts(shell, word).map((host) => ({ ...candidate(`${host}:`), partial: true })) : []
  return [...remotes, ...paths(shell, word)]
}

/** Expands an alias and plain variables, and skips assignments and wrappers such as `sudo`. */
function innermostCommand({ state }: Interpreter, typed: readonly string[]): string[] {
  const words = typed.map((word) => expandVariables(state, word))
  const alias = state.aliases.get(words[0] ?? '')
  if (alias !== undefined) words.splice(0, 1, ...partialCommand(`${alias} `).words)
  for (;;) {
    while (/^\w+=/.test(words[0] ?? '')) words.shift()
    const valued = wrappers.get(words[0] ?? '')
    if (!valued) return words
    words.shift()
    while (words[0]?.startsWith('-')) words.splice(0, valued.includes(words[0]) ? 2 : 1)
  }
}

function expandVariables(state: Interpreter['state'], word: string): string {
  return word.replace(/^~(?=\/)|\$(\w+)/g, (whole, name: string | undefined) => state.get(name ?? 'HOME') ?? whole)
}

function commands({ context, state }: Interpreter): Candidate[] {
  const directories = (state.get('PATH') ?? '').split(':')
  const installed = directories.flatMap((directory) => tryFile(() => context.files.list(context.path(directory))) ?? [])
  const names = [
    ...installed,
    ...builtinInterfaces[state.flavour].keys(),
    ...state.aliases.keys(),
    ...state.functions.keys(),
  ].sort()
  return commonestFirst(names, commonCommands, (name) => name).map((name) => candidate(name, summaryOf(state, name)))
}

function summaryOf({ aliases, functions }: Interpreter['state'], name: string): string | undefined {
  const alias = aliases.get(name)
  if (alias !== undefined) return `Alias for ${maskCredentialWords(alias.split(' ')).join(' ')}`
  if (functions.has(name)) return 'A function of this shell'
  const { summary } = builtinIndex.get(name) ?? manualIndex.get(name) ?? {}
  // The name in "containerd's own client" keeps its spelling.
  return summary?.replace(/^\w(?=\w*(?: |,|$))/, (letter) => letter.toUpperCase())
}

function paths({ context, state }: Interpreter, word: string): Candidate[] {
  const [, option = '', folder = '', base = ''] = /^((?:[\w.-]+=)*)(.*\/)?(.*)$/s.exec(word)!
  const directory = context.path(expandVariables(state, folder) || '.')
  return (tryFile(() => context.files.list(directory)) ?? [])
    .filter((name) => base.startsWith('.') || !name.startsWith('.'))
    .map((name) => {
      const partial = tryFile(() => context.files.find(`${directory}/${name}`))?.kind === 'directory'
      const label = partial ? `${name}/` : name
      return { text: option + folder + label, label, partial }
    })
}

function hosts({ context }: Interpreter, word: string): string[] {
  const user = word.slice(0, word.indexOf('@') + 1)
  const lines = (tryFile(() => context.files.readText('/etc/hosts')) ?? '').split('\n')
  return lines
    .filter((line) => !line.includes('localhost'))
    .flatMap((line) => line.replace(/#.*/, '').trim().split(/\s+/).slice(1))
    .map((name) => user + name)
}

const rankedCandidates: Ask = async (shell, program, args, word) => {
  if (!rankingPrograms.includes(program)) return cobraCandidates(shell, program, args, word)
  const {
    candidates: own,
    fileEndings,
    imagesAfter,
  } = readChoices(await outputOf(shell, [program, choicesCommand, ...args, word]))
  return [
    ...own,
    ...(imagesAfter === undefined ? [] : imageCandidates(imagesAfter, word.slice(imagesAfter.length))),
    ...(fileEndings ? pathsEndingIn(shell, word, fileEndings) : []),
  ]
}

/** The program may have been stopped at the time limit, or be a script of the user's with the same name. */
function readChoices(output: string): Choices {
  try {
    const choices = JSON.parse(output) as Choices
    if (choices.candidates.every(({ text }) => typeof text === 'string')) return choices
  } catch {
    // There is nothing to offer.
  }
  return { candidates: [] }
}

/** The files with one of the endings, and the folders that may hold more. */
const pathsEndingIn = (shell: Interpreter, word: string, endings: readonly string[]): Candidate[] =>
  paths(shell, word).filter(({ text, partial }) => partial || endings.some((ending) => text.endsWith(ending)))

async function cobraCandidates(
  shell: Interpreter,
  program: string,
  args: readonly string[],
  word: string,
): Promise<Candidate[]> {
  const lines = (await outputOf(shell, [program, '__completeNoDesc', ...args, word])).split('\n').filter(Boolean)
  const directive = Number(/^:(\d+)$/.exec(lines.pop() ?? '')?.[1] ?? directives.error)
  if (directive & directives.error) return []
  if (directive & directives.extensions)
    return pathsEndingIn(
      shell,
      word,
      lines.map((ending) => `.${ending}`),
    )
  if (lines.length === 0 && !(directive & directives.noFiles)) return paths(shell, word)
  const option = /^-[\w-]+=/.exec(word)?.[0] ?? ''
  return lines.map((label) => ({ text: option + label, label, partial: (directive & directives.noSpace) !== 0 }))
}

async function outputOf({ context, state }: Interpreter, argv: readonly string[]): Promise<string> {
  const output = captureOutput()
  let step: { cancel(): void } | undefined
  try {
    const child = context.spawn(argv, { env: state.environment(), files: [nullFile, output.file, nullFile] })
    // A paused lab skips short delays but never ends a long one, so the time limit is counted in short steps.
    const countDown = (leftMs: number): void => {
      if (leftMs <= 0) child.kill('KILL')
      else step = context.clock.after(latencyMaxMs, () => countDown(leftMs - latencyMaxMs))
    }
    countDown(kubectlTimeoutMs)
    await child.wait()
    step?.cancel()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
  }
  return output.text()
}

function tryFile<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return undefined
  }
}
