import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { readText } from '../../lib/text-input.ts'
import { httpServer } from './http-server.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { readOptions, type ParsedOptions } from '../../lib/options.ts'
import { pythonOptions } from '../interpreter-options.ts'
import { builtInPackages, locationOf } from './site-packages.ts'
import { isStandardModule } from './limits.ts'
import { Run, startInterpreter, versionOf } from './run.ts'
import { runFlask } from './flask.ts'
import { runGunicorn } from './gunicorn.ts'

const manual = 'differences.md#what-programs-lack'

/**
 * python: runs scripts, `-c`, `-m`, standard input and a REPL in our own interpreter, which sees only its container.
 * The library covers what small scripts and servers need. Not modelled: `match`, metaclasses, packages beyond our
 * `pip`'s, and variables that are local because of a later assignment in the function.
 */
export const python: Program = async (context) => {
  const version = versionOf(context)
  const { flags, values, operands } = await readCommandLine(context)
  const code = values.get('c') ?? values.get('m')
  const [first, ...rest] = code === undefined ? operands : [flags.has('c') ? '-c' : '-m', code, ...operands]
  if (flags.has('V')) {
    await context.stdout.write(`Python ${version}\n`)
    return 0
  }
  await startInterpreter(context)
  const readsEnvironment = !flags.has('E') && !flags.has('I')
  const unbuffered = flags.has('u') || (readsEnvironment && Boolean(context.env.get('PYTHONUNBUFFERED')))
  if (flags.has('O')) context.notSimulated('python -O', 'assertions still run', { manual })
  if (version.startsWith('2.') && rest[0] !== 'SimpleHTTPServer')
    context.notSimulated('Python 2', 'the code runs as Python 3', { manual })
  const run = (argv: readonly string[], file: string, source: string): Promise<number> =>
    new Run(context, { version, argv, unbuffered, file }).script(source)
  if (first === '-c') return run(['-c', ...rest.slice(1)], '<string>', rest[0] ?? '')
  if (first === '-m') {
    if (rest[0] === 'http.server' || rest[0] === 'SimpleHTTPServer') return httpServer(context, rest.slice(1), version)
    if (rest[0] === 'pip' && context.which('pip')) return context.spawn(['pip', ...rest.slice(1)]).wait()
    const path = context.path(`${(rest[0] ?? '').replaceAll('.', '/')}.py`)
    if (context.files.exists(path)) return run([path, ...rest.slice(1)], path, context.files.readText(path))
    if (rest[0] === 'flask' && locationOf(context, 'flask'))
      return runFlask(context, 'python -m flask', rest.slice(1), unbuffered)
    if (rest[0] === 'gunicorn' && locationOf(context, 'gunicorn'))
      return runGunicorn(context, rest.slice(1), unbuffered)
    if (isStandardModule(rest[0]!) || (builtInPackages.has(rest[0]!) && locationOf(context, rest[0]!)))
      throw new NotSimulatedError(`python -m ${rest[0]}`, 'the command fails', { manual })
    context.causes?.meet({ type: 'module', name: rest[0] ?? '' })
    await context.stderr.write(`/usr/local/bin/python3: No module named ${rest[0] ?? ''}\n`)
    return 1
  }
  if (first !== undefined && first !== '-') {
    const path = context.path(first)
    const kind = context.files.find(path)?.kind
    const main = kind === 'directory' ? `${path}/__main__.py` : path
    if (context.files.findNeeded(main)?.kind === 'file')
      return run([first, ...rest], main, context.files.readText(main))
    await context.stderr.write(
      kind === 'directory'
        ? `/usr/local/bin/python3: can't find '__main__' module in '${path}'\n`
        : `${context.argv[0]}: can't open file '${path}': [Errno 2] No such file or directory\n`,
    )
    return kind === 'directory' ? 1 : 2
  }
  if (context.descriptors[0]?.terminal && first !== '-')
    return new Run(context, { version, argv: [''], unbuffered, file: '<python-input-0>' }).prompt()
  return run([first ?? '', ...rest], '<stdin>', await readText(context.stdin))
}

/** The arguments after the value of -c or -m belong to the program. */
async function readCommandLine(context: ProcessContext): Promise<ParsedOptions> {
  const words = context.argv.slice(1)
  const at = words.findIndex((word) => /^-[a-bd-ln-zA-V]*[cm]/.test(word))
  const end = at < 0 ? words.length : at + (/^-[a-bd-ln-zA-V]*[cm]$/.test(words[at]!) ? 2 : 1)
  const options = await readOptions(context, pythonOptions, { stop: true, words: words.slice(0, end) })
  return { ...options, operands: [...options.operands, ...words.slice(end)] }
}
