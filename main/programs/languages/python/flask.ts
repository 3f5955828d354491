import { absolutePath } from '../../../node/runtime/files/path.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { readOptions } from '../../lib/options.ts'
import { flaskOptions, flaskRunOptions } from '../interpreter-options.ts'
import { isApplication, refusal, splitTarget, startFailure, valueIn } from './application.ts'
import { raise } from './exceptions.ts'
import { load } from './execute.ts'
import { noteStub } from './limits.ts'
import type { Machine } from './machine.ts'
import { Run, startInterpreter, versionOf } from './run.ts'
import { Raised, type Instance, type Module, type Steps } from './values.ts'

const noApplication =
  "Could not locate a Flask application. Use the 'flask --app' option, 'FLASK_APP' environment variable, or a " +
  "'wsgi.py' or 'app.py' file in the current directory."

/** The `flask` command. Only `run` is simulated. */
export const flask: Program = async (context) => {
  await startInterpreter(context)
  return runFlask(context, 'flask', context.argv.slice(1), Boolean(context.env.get('PYTHONUNBUFFERED')))
}

export async function runFlask(
  context: ProcessContext,
  command: string,
  words: readonly string[],
  unbuffered: boolean,
): Promise<number> {
  const { env } = context
  const global = await readOptions(context, flaskOptions, { stop: true, words, command: 'flask' })
  const [action, ...rest] = global.operands
  if (action !== 'run') throw refusal(`flask ${action ?? 'without run'}`)
  const { flags, values, operands } = await readOptions(context, flaskRunOptions, { words: rest, command: 'flask run' })
  const usage = (message: string): string =>
    `Usage: ${command} run [OPTIONS]\nTry '${command} run --help' for help.\n\nError: ${message}\n`
  const fail = (message: string): Promise<number> => context.stderr.write(usage(message)).then(() => 2)
  const host = values.get('h') ?? (env.get('FLASK_RUN_HOST') || '127.0.0.1')
  const port = values.get('p') ?? (env.get('FLASK_RUN_PORT') || '5000')
  if (!/^\d+$/.test(port)) return fail(`Invalid value for '--port' / '-p': '${port}' is not a valid integer.`)
  if (operands.length > 0) return fail(`Got unexpected extra argument (${operands[0]})`)
  const chosen = [...global.flags, ...flags].findLast((flag) => flag === 'debug' || flag === 'no-debug')
  const debug = chosen ? chosen === 'debug' : !/^(?:|0|false|no)$/i.test(env.get('FLASK_DEBUG') ?? '')
  if (debug || flags.has('reload') || flags.has('debugger'))
    noteStub(context, 'Flask reloader or debugger', 'the server runs without them')
  const given = global.values.get('A') ?? env.get('FLASK_APP')
  const exists = (name: string): boolean =>
    [`${name}.py`, `${name}/__init__.py`].some((each) => context.files.exists(context.path(each)))
  const target = given || ['wsgi', 'app'].find(exists)
  if (target === undefined) return fail(noApplication)
  const [path, expression] = splitTarget(target)
  const { folder, name } = moduleAt(context, path)
  const run = new Run(context, { version: versionOf(context), argv: ['flask', ...words], unbuffered, file: '', folder })
  return run.main(function* (machine) {
    ;(yield* load(machine, 'flask')).attributes.set('_from_cli', true)
    const found = yield* findApplication(machine, name, expression)
    if (typeof found === 'string') {
      yield* machine.wait(fail(found))
      return raise('SystemExit', 2n)
    }
    try {
      yield* machine.call(yield* machine.attribute(found, '_develop'), [given ?? null, host, BigInt(port), debug])
    } catch (error) {
      if (!(error instanceof Raised) || error.value.class.name !== 'KeyboardInterrupt') throw error
    }
  })
}

/** Turns a path or a dotted name into a module's name, and the folder above its outermost package. */
function moduleAt({ cwd, files }: ProcessContext, path: string): { readonly folder: string; readonly name: string } {
  const parts = absolutePath(cwd, path.replace(/(?:\/__init__)?\.py$/, '')).split('/')
  let start = parts.length - 1
  while (start > 1 && files.exists(`${parts.slice(0, start).join('/')}/__init__.py`)) start--
  return { folder: parts.slice(0, start).join('/') || '/', name: parts.slice(start).join('.') }
}

/** Returns the application, or Flask's reason why there is none. */
function* findApplication(machine: Machine, name: string, expression: string): Steps<Instance | string> {
  let module: Module
  try {
    module = yield* load(machine, name)
  } catch (error) {
    if (!(error instanceof Raised) || !/^(?:Import|ModuleNotFound)Error$/.test(error.value.class.name)) throw error
    const text = yield* startFailure(machine, error)
    return error.lines.length === 0
      ? `Could not import '${name}'.`
      : `While importing '${name}', an ImportError was raised:\n\n${text}`
  }
  const { attributes } = module
  const wanted =
    expression ||
    ['app', 'application', ...attributes.keys()].find((each) => isApplication(attributes.get(each))) ||
    ['create_app', 'make_app'].find((each) => attributes.has(each))
  if (!wanted)
    return `Failed to find Flask application or factory in module '${name}'. Use '${name}:name' to specify one.`
  let value = yield* valueIn(machine, module, wanted)
  if (value === undefined) return `Failed to find attribute '${wanted.split('(')[0]}' in '${name}'.`
  if (machine.typeName(value) === 'function') value = yield* machine.call(value)
  return isApplication(value) ? value : `A valid Flask application was not obtained from '${name}:${wanted}'.`
}
