import { decodeBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { Pipe } from '../../../node/runtime/processes/pipe.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { readAll } from '../../lib/text-input.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { parseScript } from '../syntax/parse.ts'
import { openTarget } from '../execution/redirections.ts'

/** Command substitution and process substitution. */
export class Substitutions {
  /** The status of the current command's last command substitution. */
  lastStatus: number | undefined
  /** The descriptors of the process substitutions that running commands use. */
  readonly descriptors: number[] = []
  readonly #shell: Interpreter

  constructor(shell: Interpreter) {
    this.#shell = shell
  }

  /** The output of a script, without trailing newlines. */
  async output(text: string): Promise<string> {
    const { context, state } = this.#shell
    const path = state.flavour === 'bash' && /^\s*</.test(text) ? await this.#fileOnly(text) : undefined
    if (path !== undefined) return this.#readFile(path)
    const pipe = new Pipe()
    const files = [...context.descriptors]
    files[1] = pipe.writer
    const child = this.#start(text, files, state.flavour === 'dash' || state.options.has('inherit_errexit'))
    const output = await this.#read(pipe.reader)
    this.lastStatus = await child.wait()
    if (state.flavour === 'bash') state.status = this.lastStatus
    return output
  }

  /** The path in `$(< path)`. */
  async #fileOnly(text: string): Promise<string | undefined> {
    const { commands } = parseScript(text, 'bash').script
    const only = commands.length === 1 ? commands[0]!.command : undefined
    const redirect = only?.type === 'Command' && !only.name && only.prefix.length === 1 ? only.redirects[0] : undefined
    if (redirect?.type !== 'Redirect' || redirect.operator !== '<' || !redirect.target) return undefined
    return (await this.#shell.expansion.fields(redirect.target)).join(' ')
  }

  async #readFile(path: string): Promise<string> {
    try {
      const output = await this.#read(openTarget(this.#shell, path, 'read'))
      this.lastStatus = 0
      return output
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await this.#shell.printError(`${path}: ${error.message}`)
      this.lastStatus = 1
      return ''
    }
  }

  async #read(file: OpenFile): Promise<string> {
    const { context, state, held } = this.#shell
    held.add(file)
    try {
      const bytes = await readAll({ read: async (limit) => file.read(limit), owner: context }, 'text')
      let text = decodeBytes(bytes)
      if (text.includes('\0')) {
        if (state.flavour === 'bash')
          await this.#shell.printError('warning: command substitution: ignored null byte in input')
        text = text.replace(/\0+/g, '')
      }
      let end = text.length
      while (text[end - 1] === '\n') end--
      return text.slice(0, end)
    } finally {
      held.release(file)
    }
  }

  /** Starts a process substitution and returns the path of its output or input. */
  open(text: string, operator: '<' | '>'): string {
    const { context, state, jobs } = this.#shell
    const pipe = new Pipe()
    const files = [...context.descriptors]
    const mine = operator === '<' ? pipe.reader : pipe.writer
    files[operator === '<' ? 1 : 0] = operator === '<' ? pipe.writer : pipe.reader
    mine.retain()
    jobs.substitution = this.#start(text, files, true)
    if (state.flavour === 'bash') state.backgroundPid = jobs.substitution.pid
    let descriptor = 63
    while (context.descriptors[descriptor])
      descriptor += descriptor > 10 && descriptor < 64 ? -1 : descriptor < 64 ? 54 : 1
    context.descriptors[descriptor] = mine
    this.descriptors.push(descriptor)
    return `/dev/fd/${descriptor}`
  }

  /** Closes the process substitutions that were opened after the first `count`. */
  closeAfter(count: number): void {
    const { descriptors } = this.#shell.context
    for (const descriptor of this.descriptors.splice(count)) {
      descriptors[descriptor]?.release()
      descriptors[descriptor] = undefined
    }
  }

  #start(text: string, files: readonly (OpenFile | undefined)[], keepsErrexit: boolean): ProcessContext {
    const { position } = this.#shell
    const source = { text, kind: 'substitution', firstLine: position.line, file: position.source.file } as const
    return this.#shell.fork((shell) => {
      if (!keepsErrexit) shell.state.options.delete('errexit')
      shell.state.traceDepth++
      return shell.run(source)
    }, files)
  }
}
