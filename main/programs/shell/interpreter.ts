import type {
  Assignment,
  Command,
  CommandNode,
  CompoundList,
  ParsedScript,
  Pipeline,
  PipelineNode,
  Redirection,
  Statement,
} from 'unbash'
import { decodeBytes } from '../../kernel/byte-text.ts'
import { FileError } from '../../node/file-error.ts'
import { HeapMeter } from '../../node/runtime/processes/budget/heap-meter.ts'
import { BrokenPipe, type OpenFile } from '../../node/runtime/processes/open-file.ts'
import { Pipe } from '../../node/runtime/processes/pipe.ts'
import { ExecError, type ProcessContext } from '../../node/runtime/processes/program.ts'
import { signalNumbers } from '../../node/runtime/processes/signals.ts'
import { readAll } from '../lib/text-input.ts'
import { evaluate } from './arithmetic.ts'
import { assign, withAssignments } from './assignments.ts'
import { specialBuiltins } from './builtin.ts'
import { builtins, declarations } from './builtins.ts'
import { runArithmeticFor, runCase, runFor, runIf, runSelect, runWhile } from './compound.ts'
import { commandCostMs, FunctionReturn, Interrupted, LoopControl, ShellExit } from './control-flow.ts'
import { Expansion, quoteWord } from './expansion.ts'
import { runExec, runExternal } from './external.ts'
import { finalCommand, finalCommandOfArgument } from './final-command.ts'
import { waitForeground } from './foreground.ts'
import { JobTable } from './jobs.ts'
import { parseScript, statementsBefore } from './parse.ts'
import { openTarget, redirect } from './redirections.ts'
import { Position, type Source } from './source.ts'
import { ForkError, ShellError, type ShellFunction, type ShellState } from './state.ts'
import { reportSyntaxError } from './syntax-error.ts'
import { evaluateTest } from './test-expression.ts'
import { Traps } from './traps.ts'

const callDepthMax = 1000
const commandBytes = 256

/**
 * A tree-walking interpreter for the scripts of one shell process. It waits on the simulated clock, pipes and child
 * processes, so idle shells cost nothing. Not modelled: coprocesses, and `select` menus beyond reading a number.
 */
export class Interpreter {
  readonly context: ProcessContext
  readonly state: ShellState
  readonly expansion: Expansion
  readonly jobs: JobTable
  readonly traps = new Traps(this)
  readonly position = new Position()
  readonly heap: HeapMeter
  /** Set by Ctrl-C in an interactive shell. */
  interrupted = false
  /** The source text of the current or most recent simple command. */
  command = ''
  /** The saved positional parameters of each caller on the function call stack. */
  readonly #callers: string[][] = []
  #scripts = 0
  /** Nesting depth of contexts where `set -e` is ignored, such as the condition of an `if`. */
  #guarded = 0
  #depth = 0
  #loops = 0
  #lastSubstitution: number | undefined
  /** Set while starting a `&` command without job control. Such commands ignore SIGINT and SIGQUIT. */
  #startsAsynchronously = false
  /** Set when a job is stopped inside a loop, to break out of the enclosing loops. */
  #leavingLoops = false
  /** The last command of this process, which may be run with exec instead of fork. */
  #final: Command | undefined
  /** Descriptors of process substitutions that the running command uses. */
  readonly #substituted: number[] = []

  constructor(context: ProcessContext, state: ShellState, parentJobs?: JobTable) {
    this.context = context
    this.state = state
    this.jobs = new JobTable(state.flavour, parentJobs)
    this.heap = new HeapMeter(context, () => [state, this.#callers])
    this.expansion = new Expansion({
      heap: this.heap,
      context,
      state,
      position: this.position,
      command: () => state.beforeTrap?.command ?? this.command,
      substitute: (script) => this.#substitute(script),
      processSubstitution: (script, operator) => this.#processSubstitution(script, operator),
    })
  }

  /** Runs a whole script and returns its status; `exit` ends it early. The EXIT trap runs. */
  async runToEnd(source: Source): Promise<number> {
    this.position.source = source
    try {
      await this.run(source)
    } catch (error) {
      this.#catch(error)
    }
    return this.finish()
  }

  /** Runs the EXIT trap and returns the shell's final exit status. */
  async finish(): Promise<number> {
    const { fatal } = this.traps
    this.traps.fatal = undefined
    this.interrupted = false
    try {
      await this.traps.runForExit()
    } catch (error) {
      this.#catch(error)
    }
    if (!fatal) return this.state.status
    this.context.onSignal(fatal, 'default')
    this.context.kill(fatal)
    return 128 + signalNumbers[fatal]
  }

  #catch(error: unknown): void {
    if (error instanceof ShellExit || error instanceof FunctionReturn) this.state.status = error.status
    else if (!(error instanceof LoopControl)) throw error
  }

  /** Parses and runs a script. dash and ash include `label` in its error messages. */
  async run(source: Source, label = this.position.label): Promise<void> {
    if (this.#scripts >= callDepthMax) throw new ShellError(`maximum nesting level exceeded (${callDepthMax})`)
    const script = parseScript(source.text)
    const error = script.errors?.[0]
    if (source.kind === 'argument' && !error)
      this.#final = finalCommandOfArgument(script, source.text, this.state.flavour)
    const outer = this.position.save()
    this.position.moveTo({ source, offset: 0, label })
    this.#scripts++
    try {
      await this.#statements(error ? statementsBefore(source.text, script, error.pos) : script.commands)
      if (error) await reportSyntaxError(this, error)
    } finally {
      this.#scripts--
      // Restore the position only after a nested script, because the EXIT trap and errors at a prompt use the last line
      // run.
      if (this.#scripts > 0) this.position.moveTo(outer)
    }
  }

  /** Runs the script of a command substitution or process substitution, inside its subshell. */
  async #runNested(script: ParsedScript): Promise<void> {
    const { position } = this
    if (script.source !== undefined)
      position.source = { ...position.source, text: script.source, firstLine: position.line }
    if (script.errors?.length) return reportSyntaxError(this, script.errors[0]!)
    await this.#statements(script.commands)
  }

  /** Prints an error with the shell's usual prefix. `builtin` names the builtin that reports it. */
  printError(text: string, builtin?: string): Promise<void> {
    return this.context.stderr.write(`${this.position.prefix(this.state, builtin)}${text}\n`)
  }

  #textOf(node: { readonly pos: number; readonly end: number }): string {
    return this.position.source.text.slice(node.pos, node.end)
  }

  async #statements(statements: readonly Statement[]): Promise<void> {
    for (const statement of statements) {
      if (statement.background) await this.#guard(async () => this.#startBackground(statement))
      else await this.#statement(statement)
      if (this.traps.hasPending) await this.traps.runPending()
      if (this.#leavingLoops) throw new LoopControl('break', 1)
    }
  }

  list(list: CompoundList): Promise<void> {
    return this.#statements(list.commands)
  }

  async #statement(statement: Statement): Promise<void> {
    const { command } = statement
    if (command.type !== 'AndOr') {
      await this.#pipelineNode(command)
      return
    }
    for (let index = 0; index < command.commands.length; index++) {
      if (index > 0) {
        const operator = command.operators[index - 1]
        if (operator === '&&' ? this.state.status !== 0 : this.state.status === 0) continue
      }
      const last = index === command.commands.length - 1
      if (!last) this.#guarded++
      try {
        await this.#pipelineNode(command.commands[index]!)
        if (!last && this.traps.hasPending) await this.traps.runPending()
      } finally {
        if (!last) this.#guarded--
      }
    }
  }

  async #pipelineNode(node: PipelineNode): Promise<void> {
    if (node.type !== 'Pipeline') {
      await this.#command(node)
      if (this.state.status !== 0 || this.state.variables.has('PIPESTATUS')) await this.#checkErrexit(node)
      return
    }
    const negated = node.prefixes.filter((prefix) => prefix.type === 'Negation').length % 2 === 1
    const timed = node.prefixes.some((prefix) => prefix.type === 'Time')
    const startedAt = this.context.clock.now()
    if (negated) this.#guarded++
    try {
      if (node.commands.length === 1) await this.#command(node.commands[0]!)
      else if (node.commands.length > 1) await this.#guard(() => this.#pipeline(node))
    } finally {
      if (negated) this.#guarded--
    }
    if (timed) {
      const seconds = (this.context.clock.now() - startedAt) / 1000
      const shown = (value: number): string =>
        this.state.flavour === 'bash'
          ? `${Math.floor(value / 60)}m${(value % 60).toFixed(3)}s`
          : `${Math.floor(value / 60)}m ${(value % 60).toFixed(2)}s`
      await this.context.stderr.write(
        `${this.state.flavour === 'bash' ? '\n' : ''}real\t${shown(seconds)}\nuser\t${shown(0)}\nsys\t${shown(0)}\n`,
      )
    }
    if (negated) this.state.status = this.state.status === 0 ? 1 : 0
    else if (this.state.status !== 0) await this.#checkErrexit(node)
  }

  async #checkErrexit(node: PipelineNode): Promise<void> {
    if (node.type === 'Command' && this.state.variables.has('PIPESTATUS'))
      this.state.setArray('PIPESTATUS', [String(this.state.status)])
    if (this.state.status === 0 || this.#guarded > 0) return
    // Skip compound commands such as `if` and `for`: `set -e` and the ERR trap already applied to the commands inside.
    if (
      node.type !== 'Command' &&
      node.type !== 'Pipeline' &&
      node.type !== 'Subshell' &&
      node.type !== 'TestCommand' &&
      node.type !== 'ArithmeticCommand'
    )
      return
    await this.traps.runForError()
    if (this.state.options.errexit) throw new ShellExit(this.state.status)
  }

  // ---- Pipelines, subshells, jobs

  async #pipeline(node: Pipeline): Promise<void> {
    this.position.offset = node.pos
    const children = this.#startPipeline(node, this.context.descriptors, this.state.interactive)
    const commands = node.commands.map((command) => this.#textOf(command))
    this.command = commands.at(-1)!
    const statuses = await waitForeground(this, children, commands)
    this.state.status = this.state.options.pipefail
      ? (statuses.findLast((status) => status !== 0) ?? 0)
      : statuses.at(-1)!
    this.state.setArray('PIPESTATUS', statuses.map(String))
  }

  #startPipeline(node: Pipeline, files: readonly (OpenFile | undefined)[], newGroup: boolean): ProcessContext[] {
    const children: ProcessContext[] = []
    let input = files[0]
    let group = 0
    node.commands.forEach((command, index) => {
      const last = index === node.commands.length - 1
      const pipe = last ? undefined : new Pipe(this.context.clock)
      const own = [...files]
      own[0] = input
      if (pipe) {
        own[1] = pipe.writer
        if (node.operators[index] === '|&') own[2] = pipe.writer
      }
      const child = this.fork((shell) => shell.#last(command), own, newGroup)
      if (newGroup) {
        if (index === 0) group = child.pid
        else (child as { group: number }).group = group
      }
      children.push(child)
      input = pipe?.reader
    })
    return children
  }

  /** Starts a subshell that runs `body`. */
  fork(
    body: (shell: Interpreter) => Promise<void>,
    files: readonly (OpenFile | undefined)[] = this.context.descriptors,
    newGroup = false,
  ): ProcessContext {
    const state = this.state.fork()
    const { copiedBytes } = state
    this.context.charge(0, copiedBytes / 200_000)
    const guarded = this.#guarded
    const loops = this.#loops
    const at = this.position.save()
    // A command substitution is not a job, so Ctrl-Z must not stop it.
    if (this.state.interactive && !newGroup) state.ignored.add('TSTP')
    if (this.#startsAsynchronously) state.ignored.add('INT').add('QUIT')
    const run = async (context: ProcessContext): Promise<number> => {
      const shell = new Interpreter(context, state, this.jobs)
      shell.position.moveTo(at)
      context.growHeap(copiedBytes)
      shell.#guarded = guarded
      shell.#loops = loops
      try {
        await body(shell)
        await shell.traps.runPending()
      } catch (error) {
        if (error instanceof ShellError) await shell.failed(error, true).catch((exit: unknown) => shell.#catch(exit))
        else shell.#catch(error)
      }
      return shell.finish()
    }
    try {
      const child = this.context.fork(run, { files, newGroup, env: this.context.env })
      for (const signal of state.ignored) child.onSignal(signal, 'ignore')
      return child
    } catch (error) {
      throw error instanceof ExecError ? new ForkError(this.state.flavour) : error
    }
  }

  #startBackground(statement: Statement): void {
    const { interactive, flavour } = this.state
    const files = [...this.context.descriptors]
    if (!interactive) files[0] = undefined
    const { command } = statement
    this.position.offset = command.pos
    const pipeline = command.type === 'Pipeline' && command.prefixes.length === 0 ? command : undefined
    const run = (shell: Interpreter): Promise<void> =>
      command.type === 'AndOr' || command.type === 'Pipeline' ? shell.#statement(statement) : shell.#last(command)
    this.#startsAsynchronously = !interactive
    try {
      const children = pipeline
        ? this.#startPipeline(pipeline, files, interactive)
        : [this.fork(run, files, interactive)]
      const texts = (pipeline?.commands ?? [command]).map((each) => this.#textOf(each))
      const job = this.jobs.add(children, texts)
      this.state.backgroundPid = job.last.pid
      this.state.status = 0
      if (interactive && flavour === 'bash') void this.context.stderr.write(`[${job.number}] ${job.last.pid}\n`)
    } finally {
      this.#startsAsynchronously = false
    }
  }

  /** Breaks out of all enclosing loops after the current command. */
  leaveLoops(): void {
    this.#leavingLoops = this.#loops > 0
  }

  async #substitute(script: ParsedScript | undefined): Promise<string> {
    if (!script) return ''
    const only = script.commands.length === 1 ? script.commands[0]!.command : undefined
    if (
      only?.type === 'Command' &&
      !only.name &&
      only.prefix.length === 1 &&
      only.redirects[0]?.type === 'Redirect' &&
      only.redirects[0].operator === '<'
    ) {
      const path = await this.expansion.text(only.redirects[0].target)
      const file = openTarget(this, path, 'read')
      return trimmed(await readAll({ read: async (limit) => file.read(limit), owner: this.context }, 'text'))
    }
    const pipe = new Pipe()
    const files = [...this.context.descriptors]
    files[1] = pipe.writer
    pipe.reader.retain()
    const child = this.fork((shell) => shell.#runNested(script), files)
    try {
      const output = await readAll({ read: async (limit) => pipe.reader.read(limit), owner: this.context }, 'text')
      this.#lastSubstitution = this.state.status = await child.wait()
      return trimmed(output)
    } finally {
      pipe.reader.release()
    }
  }

  #processSubstitution(script: ParsedScript | undefined, operator: '<' | '>'): string {
    const pipe = new Pipe()
    const files = [...this.context.descriptors]
    const mine = operator === '<' ? pipe.reader : pipe.writer
    files[operator === '<' ? 1 : 0] = operator === '<' ? pipe.writer : pipe.reader
    mine.retain()
    if (script) this.fork((shell) => shell.#runNested(script), files)
    let descriptor = 63
    while (this.context.descriptors[descriptor]) descriptor--
    this.context.descriptors[descriptor] = mine
    this.#substituted.push(descriptor)
    return `/dev/fd/${descriptor}`
  }

  /** Closes the descriptors of process substitutions once their command has finished. */
  #closeSubstituted(): void {
    for (const descriptor of this.#substituted.splice(0)) {
      this.context.descriptors[descriptor]?.release()
      this.context.descriptors[descriptor] = undefined
    }
  }

  // ---- Commands

  /** Runs the only command of a forked subshell. */
  #last(node: CommandNode): Promise<void> {
    if (node.type === 'Redirected' && node.command.type === 'Subshell')
      return this.#withRedirections(node.redirects, () => this.#last(node.command))
    this.#final = finalCommand(node)
    // This process is already a subshell, so `( … )` needs no second fork.
    return node.type === 'Subshell' ? this.list(node.body) : this.#command(node)
  }

  async #command(node: CommandNode): Promise<void> {
    const pause = this.context.work(commandCostMs)
    if (pause) await pause
    if (this.interrupted) throw new Interrupted()
    this.heap.allocate(commandBytes)
    this.position.offset = node.pos
    switch (node.type) {
      case 'Command':
        await this.#simple(node)
        if (this.#substituted.length > 0) this.#closeSubstituted()
        return
      case 'Redirected':
        return this.#withRedirections(node.redirects, () => this.#command(node.command))
      case 'If':
        return runIf(this, node)
      case 'While':
        return runWhile(this, node)
      case 'For':
        return runFor(this, node)
      case 'ArithmeticFor':
        return runArithmeticFor(this, node)
      case 'Select':
        return runSelect(this, node)
      case 'Case':
        return runCase(this, node)
      case 'BraceGroup':
        return this.list(node.body)
      case 'Subshell':
        return this.#guard(async () => {
          const child = this.fork((shell) => shell.#last(node), undefined, this.state.interactive)
          this.command = this.#textOf(node)
          this.state.status = (await waitForeground(this, [child], [this.command]))[0]!
          this.position.offset = node.end
        })
      case 'Function':
        this.state.functions.set(node.name.value, { body: node.body, source: this.#functionSource() })
        this.state.status = 0
        return
      case 'TestCommand':
        return this.#guard(async () => {
          this.state.status = (await evaluateTest(this.context, this.expansion, node.expression)) ? 0 : 1
        })
      case 'ArithmeticCommand':
        return this.#guard(async () => {
          this.state.status = (await evaluate(this.expansion, node.expression)) !== 0 ? 0 : 1
        })
      case 'Coproc':
        await this.printError('coproc: not supported')
        this.state.status = 2
    }
  }

  /** The source to record for a function definition. Outside a file, bash calls it "main" or "environment". */
  #functionSource(): Source {
    const { source } = this.position
    if (source.file !== undefined || this.state.runsFile) return source
    return { ...source, file: source.kind === 'input' ? 'main' : 'environment' }
  }

  /** Runs a list as a condition, with `set -e` suspended, and returns whether it succeeded. */
  async condition(list: CompoundList): Promise<boolean> {
    this.#guarded++
    try {
      await this.list(list)
    } finally {
      this.#guarded--
    }
    return this.state.status === 0
  }

  async #simple(node: Command): Promise<void> {
    this.#lastSubstitution = undefined
    this.command = this.#textOf(node)
    // bash records a command's line number after reading one word of lookahead.
    if (this.state.flavour === 'bash') this.position.offset = (node.prefix[0] ?? node.args[0] ?? node.name ?? node).end
    let words: string[]
    try {
      words = await this.#words(node)
    } catch (error) {
      return this.failed(error)
    }
    const assignments = node.prefix.filter((each): each is Assignment => each.type === 'Assignment')
    const name = words[0]
    if (name === undefined) {
      await this.#guard(async () => {
        for (const assignment of assignments) await assign(this, assignment)
        if (this.state.options.xtrace)
          for (const assignment of assignments)
            await this.#trace([`${assignment.name}=${this.state.get(assignment.name) ?? ''}`])
        this.state.status = this.#lastSubstitution ?? 0
        if (node.redirects.length > 0) await this.#withRedirections(node.redirects, async () => {})
      })
      return
    }
    if (this.state.options.xtrace) await this.#trace(words, assignments)
    const defined = this.state.functions.get(name)
    if (defined && !specialBuiltins.has(name)) {
      return this.#withRedirections(node.redirects, () =>
        this.#guard(() => withAssignments(this, assignments, false, () => this.call(defined, words))),
      )
    }
    // A job specification used as a command, such as `%1`, is short for `fg %1`.
    if (name.startsWith('%') && this.state.interactive) words.unshift('fg')
    const builtin = builtins.get(words[0]!)
    if (!builtin) {
      const final = node === this.#final && !this.traps.hasActions && this.#substituted.length === 0
      return this.#guard(() => runExternal(this, node, words, assignments, final))
    }
    if (name === 'exec') return runExec(this, node, words, assignments)
    const run = async (): Promise<void> => {
      try {
        this.state.status = await builtin(this, words, node)
      } catch (error) {
        // These can only be write errors, because builtins report their own failures to open a file.
        if (!(error instanceof FileError || error instanceof BrokenPipe)) throw error
        await this.printError(`write error: ${error.message}`, this.state.flavour === 'bash' ? name : undefined)
        this.state.status = 1
      }
    }
    const lasting = this.state.flavour !== 'bash' && specialBuiltins.has(name)
    await this.#withRedirections(node.redirects, () =>
      this.#guard(() => withAssignments(this, assignments, lasting, run)),
    )
  }

  async #words(node: Command): Promise<string[]> {
    const words: string[] = []
    if (!node.name) return words
    words.push(...(await this.expansion.fields(node.name)))
    const declares = declarations.has(words[0] ?? '')
    for (const [index, argument] of node.args.entries()) {
      // The parser ends a word at `<(`, as in `--from-file=<(command)`, and bash does not.
      if (argument.type === 'Word' && argument.pos === node.args[index - 1]?.end && words.length > 1)
        words.push(words.pop()! + (await this.expansion.text(argument)))
      else if (argument.type === 'Word') for (const field of await this.expansion.fields(argument)) words.push(field)
      else if (argument.value.type === 'ArrayValue' || (declares && argument.index)) words.push(argument.text)
      else words.push(`${argument.name}${argument.append ? '+=' : '='}${await this.expansion.text(argument.value)}`)
    }
    const alias = this.state.aliases.get(words[0] ?? '')
    if (alias !== undefined && this.state.interactive) words.splice(0, 1, ...alias.trim().split(/\s+/))
    return words
  }

  get inLoop(): boolean {
    return this.#loops > 0
  }

  /** Runs one loop iteration. Returns false if the loop must end. */
  async round(body: () => Promise<void>): Promise<boolean> {
    this.#loops++
    try {
      await body()
      return true
    } catch (error) {
      return loopContinues(error)
    } finally {
      if (--this.#loops === 0) this.#leavingLoops = false
    }
  }

  /** Calls a shell function. */
  async call({ body, source }: ShellFunction, words: readonly string[]): Promise<void> {
    if (this.#depth >= callDepthMax)
      throw new ShellError(`${words[0]}: maximum function nesting level exceeded (${callDepthMax})`)
    const { positional } = this.state
    this.state.positional = words.slice(1)
    this.state.locals.push(new Map())
    this.#depth++
    this.#callers.push(positional)
    const caller = this.position.save()
    // Process substitutions in the function's arguments stay open until it returns.
    const substituted = this.#substituted.splice(0)
    this.position.source = source
    try {
      if (body.type === 'CompoundList') await this.list(body)
      else await this.#command(body)
    } catch (error) {
      if (!(error instanceof FunctionReturn)) throw error
      this.state.status = error.status
    } finally {
      this.#depth--
      this.#callers.pop()
      this.position.moveTo(caller)
      this.#substituted.push(...substituted)
      this.state.leaveFunction()
      this.state.positional = positional
    }
  }

  // ---- Redirections

  async #withRedirections(redirects: readonly Redirection[], run: () => Promise<void>): Promise<void> {
    if (redirects.length === 0) return run()
    const { descriptors } = this.context
    const files = [...descriptors]
    if (!(await redirect(this, redirects, files))) return
    const before = [...descriptors]
    for (const file of files) file?.retain()
    descriptors.splice(0, descriptors.length, ...files)
    try {
      await run()
    } finally {
      // If the process has exited in the meantime, its descriptors are already released.
      if (!this.context.ended) {
        for (const file of descriptors) file?.release()
        descriptors.splice(0, descriptors.length, ...before)
      }
    }
  }

  // ---- Errors and tracing

  async #guard(run: () => Promise<void>): Promise<void> {
    try {
      await run()
    } catch (error) {
      await this.failed(error)
    }
  }

  /** An expansion error ends a script; at a prompt it only ends the command. */
  async failed(error: unknown, fatal = !this.state.interactive): Promise<void> {
    if (!(error instanceof ShellError)) throw error
    await this.printError(error.message)
    this.state.status = error.statusOf(this.state)
    if (fatal) throw new ShellExit(this.state.status)
  }

  async #trace(words: readonly string[], assignments: readonly Assignment[] = []): Promise<void> {
    const before = assignments.map((each) => `${each.text} `).join('')
    const plain = this.state.flavour === 'dash'
    const shown = words.map((word) => (plain || /^[\w@%+=:,./-]+$/.test(word) ? word : quoteWord(word))).join(' ')
    const prompt = (this.state.get('PS4') ?? '+ ').replace(
      /\$(?:\{(\w+)\}|(\d|[A-Za-z_]\w*))/g,
      (_, braced: string | undefined, name: string) => this.expansion.lookUp(braced ?? name) ?? '',
    )
    await this.context.stderr.write(`${prompt}${before}${shown}\n`)
  }
}

/**
 * Handles an exception from a loop body. Returns true for `continue` and false for `break`. Rethrows those that target
 * an outer loop, and all other errors.
 */
function loopContinues(error: unknown): boolean {
  if (!(error instanceof LoopControl)) throw error
  if (error.levels > 1) {
    error.levels--
    throw error
  }
  return error.kind === 'continue'
}

function trimmed(bytes: Uint8Array): string {
  const end = bytes.findLastIndex((byte) => byte !== 10) + 1
  return decodeBytes(bytes.subarray(0, end)).replace(/\0+/g, '')
}
