import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { linesOf } from '../../lib/text-input.ts'
import { noteSyntax, noteUncaught } from './limits.ts'
import { builtins } from './builtins.ts'
import { evaluate } from './evaluate.ts'
import { raise } from './exceptions.ts'
import { execute, traceback } from './execute.ts'
import { libraryLoader } from './library.ts'
import { Machine } from './machine.ts'
import { parsePython } from './parser.ts'
import { sysModule } from './sys-module.ts'
import type { Statement } from './syntax.ts'
import { repr, str } from './text.ts'
import { PythonSyntaxError } from './tokens.ts'
import { Instance, Module, Raised, Scope, type Steps, type Value } from './values.ts'

const defaultVersion = '3.13.9'
const startMs = 15
export const interpreterBytes = 9 * 1_048_576

export const versionOf = (context: ProcessContext): string =>
  (context.settings as { readonly version?: string } | undefined)?.version ?? defaultVersion

/** Charges the memory and the time that the interpreter needs to start. */
export async function startInterpreter(context: ProcessContext): Promise<void> {
  context.useMemory(interpreterBytes)
  await context.work(startMs, 1)
}

/** One run of the interpreter, from its first statement to its exit code. */
export class Run {
  readonly #context: ProcessContext
  readonly #machine: Machine
  readonly #scope: Scope
  readonly #flush: (machine: Machine) => Steps<void>
  readonly #version: string

  constructor(
    context: ProcessContext,
    {
      version,
      argv,
      unbuffered,
      file,
      folder = file.startsWith('/') ? file.slice(0, file.lastIndexOf('/')) || '/' : context.cwd,
    }: {
      readonly version: string
      readonly argv: readonly string[]
      readonly unbuffered: boolean
      readonly file: string
      /** Where the program's own modules are. */
      readonly folder?: string
    },
  ) {
    this.#context = context
    this.#version = version
    context.refusals?.runsScript()
    this.#machine = new Machine(context, builtins, libraryLoader(context, folder))
    const main = new Module(
      '__main__',
      file,
      new Map<string, Value>([
        ['__name__', '__main__'],
        ...(file.startsWith('/') ? [['__file__', file] as const] : []),
      ]),
    )
    const sys = sysModule(context, { version, argv, unbuffered, path: folder })
    this.#flush = sys.flush
    this.#machine.modules.set('sys', new Module('sys', '', sys.attributes)).set('__main__', main)
    this.#scope = new Scope(main, undefined)
    context.onSignal('INT', () => this.#machine.signal(interrupted()))
  }

  async script(source: string): Promise<number> {
    this.#machine.sources.set(this.#scope.module.file, source)
    const statements = await this.#parsed(source)
    if (!statements) return 1
    return this.main((machine) => machine.framed(this.#scope, '<module>', execute(machine, statements, this.#scope)))
  }

  /** Runs the main thread, and then shuts the interpreter down. Returns the exit code. */
  async main(steps: (machine: Machine) => Steps<unknown>): Promise<number> {
    const code = await this.#attempt(steps(this.#machine))
    const ending = await this.#attempt(this.#ended())
    await this.#machine.drive(this.#flush(this.#machine), this.#machine.main)
    return code ?? ending ?? 0
  }

  /** Interpreter shutdown: joins non-daemon threads, then runs the atexit handlers. */
  *#ended(): Steps<void> {
    for (const [module, name] of [
      ['threading', '_join_all'],
      ['atexit', '_run'],
    ] as const) {
      const act = this.#machine.modules.get(module)?.attributes.get(name)
      if (act !== undefined) yield* this.#machine.call(act)
    }
  }

  async #parsed(source: string): Promise<Statement[] | undefined> {
    try {
      return parsePython(source)
    } catch (error) {
      if (!(error instanceof PythonSyntaxError)) throw error
      const line = source.split('\n')[error.line - 1]?.trim()
      this.#context.causes?.meet({ type: 'language', name: 'python' })
      noteSyntax(this.#context, line ?? '')
      await this.#context.stderr.write(
        `  File "${this.#scope.module.file}", line ${error.line}\n${line ? `    ${line}\n` : ''}${error.kind}: ${error.message}\n`,
      )
      return undefined
    }
  }

  /** Runs `steps` on the main thread. Returns the exit code for SystemExit or an uncaught exception. */
  async #attempt(steps: Steps<unknown>): Promise<number | undefined> {
    try {
      await this.#machine.drive(steps, this.#machine.main)
      return undefined
    } catch (error) {
      if (!(error instanceof Raised)) throw error
      const kind = error.value.class.name
      await this.#machine.drive(this.#flush(this.#machine), this.#machine.main)
      if (kind !== 'SystemExit') {
        const text = await this.#machine.drive(traceback(this.#machine, error))
        await this.#context.stderr.write(text)
        this.#endsOn(error.value, '__cause__')
        noteUncaught(this.#context, text.trimEnd().split('\n').at(-1)!)
        return kind === 'KeyboardInterrupt' ? 130 : 1
      }
      this.#endsOn(error.value, '__context__')
      const [code = null] = (error.value.attributes.get('args') as { readonly items: readonly Value[] }).items
      if (code === null) return 0
      if (typeof code === 'bigint' || typeof code === 'boolean') return Number(BigInt.asUintN(8, BigInt(code)))
      await this.#context.stderr.write(`${await this.#machine.drive(str(this.#machine, code))}\n`)
      return 1
    }
  }

  /** Reports the OSError that ends the script: this one, the one that it was raised from, or whose handler exits. */
  #endsOn({ attributes }: Instance, link: '__cause__' | '__context__'): void {
    const linked = attributes.get(link)
    const message = attributes.get('strerror') ?? (linked instanceof Instance && linked.attributes.get('strerror'))
    if (typeof message === 'string') this.#context.refusals?.uncaught(message)
  }

  async prompt(): Promise<number> {
    const { stdout } = this.#context
    await stdout.write(
      `Python ${this.#version} (main, Oct 14 2025, 00:00:00) [GCC 12.2.0] on linux\nType "help", "copyright", "credits" or "license" for more information.\n>>> `,
    )
    let pending = ''
    for await (const { text } of linesOf(this.#context.stdin)) {
      pending += `${text}\n`
      // A block continues until an empty line, and a bracketed expression until its brackets close.
      if (continues(pending) && text.trim() !== '') {
        await stdout.write('... ')
        continue
      }
      const source = pending
      pending = ''
      this.#machine.sources.set(this.#scope.module.file, source)
      const statements = await this.#parsed(source)
      const code =
        statements && (await this.#attempt(this.#machine.framed(this.#scope, '<module>', this.#shown(statements))))
      await this.#machine.drive(this.#flush(this.#machine), this.#machine.main)
      if (code !== undefined && code !== 1 && code !== 130) return code
      await stdout.write('>>> ')
    }
    await stdout.write('\n')
    return 0
  }

  /** Runs REPL statements, and prints the value of each expression statement. */
  *#shown(statements: readonly Statement[]): Steps<void> {
    for (const statement of statements) {
      if (statement.type !== 'expression') yield* execute(this.#machine, [statement], this.#scope)
      else {
        const value = yield* evaluate(this.#machine, statement.value, this.#scope)
        if (value !== null) yield* this.#machine.call(builtins.get('print')!, [yield* repr(this.#machine, value)])
      }
    }
  }
}

function* interrupted(): Steps<never> {
  return raise('KeyboardInterrupt')
}

function continues(source: string): boolean {
  if (/:\s*(?:#.*)?\n/.test(source) && /^\s*(?:@|(?:if|for|while|def|class|try|with)\b)/.test(source)) return true
  try {
    parsePython(source)
    return false
  } catch (error) {
    return error instanceof PythonSyntaxError && /never closed|triple-quoted/.test(error.message)
  }
}
