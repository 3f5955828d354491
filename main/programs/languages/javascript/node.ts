import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { refusal } from '../../lib/option-scan.ts'
import { matchOption } from '../../lib/option-table.ts'
import { readOptions, type ParsedOptions } from '../../lib/options.ts'
import { linesOf, readText } from '../../lib/text-input.ts'
import { nodeFlagFamilies, nodeOptions } from '../interpreter-options.ts'
import { codecCalls } from './codec-calls.ts'
import { endlessMessage, loadEngine, Sandbox } from './engine.ts'
import { fileCalls } from './file-calls.ts'
import { noteUncaught } from './limits.ts'
import { loopCalls } from './loop-calls.ts'
import { commonJsHead, moduleLoader } from './module-loader.ts'
import { processCalls } from './process-calls.ts'
import { socketCalls } from './socket-calls.ts'
import { EventLoop } from './turns.ts'
import { webCalls } from './web-calls.ts'

const defaultVersion = '24.11.1'
const startMs = 38
const memoryBytes = 42 * 1_048_576

interface Run {
  readonly version: string
  readonly argv: readonly string[]
  /** The source of `-e` or `-p`. */
  readonly source: string | undefined
}

/** Where an error was made. */
export interface Place {
  readonly file: string
  readonly line: number
  readonly column: number
}

/** node: runs scripts, `-e`, `-p` and a REPL in an isolated engine that sees only its container. */
export const node: Program = async (context) => {
  const version = (context.settings as { readonly version?: string } | undefined)?.version ?? defaultVersion
  const { flags, values, all, operands } = await readCommandLine(context)
  if (flags.has('max-old-space-size') || flags.has('max-semi-space-size'))
    context.notSimulated("the size of Node's heap", 'the option is ignored', {
      manual: 'limits.md#embedded-engines',
    })
  if (flags.has('v')) {
    await context.stdout.write(`v${version}\n`)
    return 0
  }
  context.useMemory(memoryBytes)
  const engine = await loadEngine(context, startMs)
  const source = values.get('p') ?? values.get('e')
  const file = source === undefined && operands[0] && operands[0] !== '-' ? context.path(operands[0]) : undefined
  const run = { version, source, argv: ['/usr/local/bin/node', ...(file ? operands.with(0, file) : operands)] }
  const loop: EventLoop = new EventLoop(context, (text) => fail(loop, run, text))
  const modules = moduleLoader(context)
  const calls = { ...nodeCalls(context, loop, run), ...modules.calls }
  loop.sandbox = new Sandbox(engine, {
    calls,
    imports: modules.imports,
    callback: loop.callback,
    hasRunningClock: true,
  })
  const preloads = all.get('r') ?? []
  if (file) void loop.run('runFile', [preloads, file])
  else if (source !== undefined) void loop.run('runSource', [preloads, source, '[eval]', flags.has('p')])
  else if (context.terminal) return Promise.race([loop.ended, prompt(context, loop, version, preloads)])
  else void loop.run('runSource', [preloads, await readText(context.stdin), '[stdin]', false])
  return loop.ended
}

/** The host calls of a script, other than those of the engine and the module loader. */
export function nodeCalls(context: ProcessContext, loop: EventLoop, run: Run) {
  return {
    ...processCalls(context, { ...run, exit: loop.exit }),
    ...fileCalls(context),
    ...loopCalls(context),
    ...socketCalls(context),
    ...webCalls(context),
    ...codecCalls(context),
    print: loop.print,
    /** Returns an uncaught error as Node prints it: the marked source line, then the error. */
    describeUncaught: (text: string, place?: Place) => `${place ? marked(context, run, place) : ''}${text}`,
    /** `exported` has the names in the built-in modules that the script loaded. */
    fail: (report: string, code: number, exported: Readonly<Record<string, readonly string[]>>) => {
      if (report.includes(`Cannot find module '${run.argv[1]}'`)) {
        context.files.findNeeded(run.argv[1]!)
        context.refusals?.failsOnLast()
      } else context.refusals?.uncaught(report)
      noteUncaught(context, report, (name) => (Object.hasOwn(exported, name) ? exported[name] : undefined))
      fail(loop, run, report, code)
    },
  }
}

function fail(loop: EventLoop, { version }: Run, report: string, code = 1): void {
  loop.exit(code)
  loop.print(2, `${report}\n\nNode.js v${version}\n`)
}

function marked({ files }: ProcessContext, run: Run, { file, line, column }: Place): string {
  const source = file.startsWith('/') ? ifReadable(() => files.readText(file)) : run.source
  const text = source?.split(/\r?\n/)[line - 1]
  if (text === undefined || text.length > 1000) return `${file}:${line}\n\n`
  const at = line === 1 && column > commonJsHead.length && file.startsWith('/') ? column - commonJsHead.length : column
  // The engine knows where an error was made, and Node marks where it was thrown.
  const before = text.slice(0, at - 1).replace(/\bthrow\s[\w\s.]*$/, '')
  return `${file}:${line}\n${text}\n${before.replace(/[^\t]/g, ' ')}^\n\n`
}

function readCommandLine(context: ProcessContext): Promise<ParsedOptions> {
  const given = context.argv.slice(1)
  const operand = given.findIndex((word) => !word.startsWith('-'))
  const words = given.flatMap((word, at) => {
    if (operand >= 0 && at >= operand) return word
    if (word === '-pe') return '-p'
    if (word === '-e' && given[at - 1] === '-p') return []
    const name = word.split('=')[0]!.replaceAll('_', '-')
    if (nodeFlagFamilies.test(name) && matchOption(nodeOptions, name).length === 0) throw refusal(context, name, 9)
    return name + word.slice(name.length)
  })
  return readOptions(context, nodeOptions, { stop: true, words })
}

/** Runs the REPL. */
async function prompt(context: ProcessContext, loop: EventLoop, version: string, preloads: readonly string[]) {
  loop.print(1, `Welcome to Node.js v${version}.\nType ".help" for more information.\n`)
  await loop.run('startPrompt', [preloads])
  for await (const { text } of linesOf(context.stdin)) {
    if (text.trim() === '.exit') break
    await loop.run('runLine', [text], () => loop.print(1, `Uncaught Error: ${endlessMessage}\n> `))
  }
  await loop.run('exit', [])
  return loop.ended
}
