import type {
  Command,
  CommandNode,
  CompoundList,
  Function as FunctionNode,
  Pipeline,
  PipelineNode,
  Statement,
} from 'unbash'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { HeapMeter } from '../../../node/runtime/processes/budget/heap-meter.ts'
import { nullFile, type OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { Pipe } from '../../../node/runtime/processes/pipe.ts'
import { ExecError, type ProcessContext } from '../../../node/runtime/processes/program.ts'
import { signalNumbers } from '../../../node/runtime/processes/signals.ts'
import { runArithmetic, runArithmeticFor, runCase, runFor, runIf, runSelect, runWhile } from './compound.ts'
import { runConditional } from './conditional.ts'
import { commandCostMs, FunctionReturn, Interrupted, LineAbandoned, LoopControl, ShellExit } from './control-flow.ts'
import { Expansion } from '../expansion/expansion.ts'
import { ExitTrail } from './exit-trail.ts'
import { finalCommand, finalCommandOfArgument } from './final-command.ts'
import { waitForeground } from './foreground.ts'
import { HeldFiles } from './held-files.ts'
import { JobTable } from './jobs.ts'
import { applyChanges, redirect, withChanges } from './redirections.ts'
import { ScriptReader } from '../syntax/script-reader.ts'
import { FatalError, ForkError, refusal, ShellError } from '../shell-error.ts'
import { runBuiltin, runSimpleCommand } from './simple-command.ts'
import { Position, type Source } from './source.ts'
import type { ShellFunction, ShellState } from '../state.ts'
import { Substitutions } from '../expansion/substitutions.ts'
import { reportSyntaxError } from '../syntax/syntax-error.ts'
import { timeReport } from './time-report.ts'
import { Traps } from './traps.ts'
import type { CommandRole } from '../../../node/runtime/processes/exit-causes.ts'

/** Deeper nesting of functions or scripts is an error. */
const callDepthMax = 1000
const commandBytes = 256

/**
 * A tree-walking interpreter for the scripts of one shell process. It waits on the simulated clock, pipes and child
 * processes, so idle shells cost nothing.
 */
export class Interpreter {
  readonly context: ProcessContext
  readonly state: ShellState
  readonly expansion = new Expansion(this)
  readonly substitutions = new Substitutions(this)
  readonly held: HeldFiles
  readonly trail: ExitTrail
  readonly jobs: JobTable
  readonly traps = new Traps(this)
  readonly position = new Position()
  readonly heap: HeapMeter
  /** Set by Ctrl-C in an interactive shell. */
  interrupted = false
  /** The source text of the current or most recent simple command. */
  command = ''
  /** The saved positional parameters of each caller on the function call stack. */
  readonly #callers: (readonly string[])[] = []
  /** bash gives a background command /dev/null as its input, unless that input was redirected. */
  readonly #firstInput: OpenFile | undefined
  #scripts = 0
  /** Nesting depth of contexts where `set -e` is ignored, such as the condition of an `if`. */
  #guarded = 0
  #loops = 0
  /** Unlike `#loops`, this counts the loops around a function's call too. */
  #rounds = 0
  /** Set while starting a `&` command without job control. Such commands ignore SIGINT and SIGQUIT. */
  #startsAsynchronously = false
  /** Set when a job is stopped inside a loop, to break out of the enclosing loops. */
  #leavingLoops = false
  /** The last command of this process, which may be run with exec instead of fork. */
  #final: Command | undefined

  constructor(context: ProcessContext, state: ShellState, parentJobs?: JobTable) {
    this.context = context
    this.state = state
    this.jobs = new JobTable(state.flavour, parentJobs)
    this.heap = new HeapMeter(context, () => [state, this.#callers])
    this.#firstInput = context.descriptors[0]
    this.held = new HeldFiles(context)
    state.shell = this
    this.trail = state.variables.trail = new ExitTrail(context)
  }

  /** Runs all that the process has to do and returns its status; `exit` ends it early. The EXIT trap runs. */
  async runToEnd(body: () => Promise<void>): Promise<number> {
    try {
      await body().catch((error: unknown) => this.failed(error))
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
    else if (!(error instanceof LoopControl || error instanceof LineAbandoned)) throw error
  }

  /** Parses and runs a script. dash and ash include `label` in its error messages. */
  async run(source: Source, label = this.position.label): Promise<void> {
    if (this.#scripts >= callDepthMax) throw new FatalError(`maximum nesting level exceeded (${callDepthMax})`, 1)
    const { state, position } = this
    const reader = new ScriptReader(source, state)
    const outer = position.save()
    let echoed = 0
    if (reader.atEnd && source.kind !== 'input') state.status = 0
    this.#scripts++
    try {
      for (let line = reader.next(); line; line = reader.next()) {
        const { text } = reader.source
        position.moveTo({ source: reader.source, offset: line[0]!.pos, label })
        if (source.kind === 'argument' && reader.atEnd)
          this.#final = finalCommandOfArgument(reader.parsed.script, text, state.flavour)
        const end = text.indexOf('\n', line.at(-1)!.end) + 1 || text.length
        if (state.options.has('verbose') && source.kind !== 'substitution')
          await this.context.stderr.write(text.slice(echoed, end).replace(/\n?$/, '\n'))
        echoed = end
        try {
          await this.#statements(line)
        } catch (error) {
          if (!(error instanceof LineAbandoned) || state.subshellDepth > 0) throw error
        }
      }
      if (!reader.error) return
      position.moveTo({ source: reader.source, offset: 0, label })
      await reportSyntaxError(this, reader.error)
    } finally {
      this.#scripts--
      // Restore the position only after a nested script, because the EXIT trap and errors at a prompt use the last line
      // run.
      if (this.#scripts > 0) this.position.moveTo(outer)
    }
  }

  /** Prints an error with the shell's usual prefix. `builtin` names the builtin that reports it. */
  printError(text: string, builtin?: string): Promise<void> {
    this.context.causes?.meet({ type: 'language', name: this.state.flavour })
    return this.context.stderr.write(`${this.position.prefix(this.state, builtin)}${text}\n`)
  }

  /** Like `printError`, for code that cannot wait. */
  warn(text: string): void {
    void this.printError(text)
  }

  /** Runs a builtin, whatever function has the same name. */
  builtin(words: readonly string[]): Promise<number> {
    return runBuiltin(this, words)
  }

  /** After this error bash abandons the line, or the whole script of `-c`. */
  async tooManyArguments(words: readonly string[]): Promise<never> {
    await this.printError('too many arguments', words[0])
    this.state.status = 1
    throw this.state.runsArgument ? new ShellExit(1) : new LineAbandoned()
  }

  #textOf(node: { readonly pos: number; readonly end: number }): string {
    return this.position.source.text.slice(node.pos, node.end)
  }

  async #statements(statements: readonly Statement[]): Promise<void> {
    for (const statement of statements) {
      if (this.state.options.has('noexec') && !this.state.interactive) return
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
        const run = (): Promise<void> => this.#pipelineNode(command.commands[index]!)
        await (index === 0 ? run() : this.trail.branch(run, this.state))
        if (!last && this.traps.hasPending) await this.traps.runPending()
      } finally {
        if (!last) this.#guarded--
      }
    }
  }

  async #pipelineNode(node: PipelineNode): Promise<void> {
    if (node.type !== 'Pipeline') {
      await this.#command(node)
      if (this.state.status !== 0 && isLeaf(node)) await this.#checkErrexit()
      return
    }
    const negated = node.prefixes.filter((prefix) => prefix.type === 'Negation').length % 2 === 1
    const time = node.prefixes.find((prefix) => prefix.type === 'Time')
    const startedAt = this.context.clock.now()
    if (node.commands.length === 0) this.state.status = 0
    if (negated) this.#guarded++
    try {
      if (node.commands.length === 1) await this.#command(node.commands[0]!)
      else if (node.commands.length > 1) await this.#guard(() => this.#pipeline(node))
    } finally {
      if (negated) this.#guarded--
    }
    if (time)
      await this.context.stderr.write(timeReport(this.state, this.context.clock.now() - startedAt, Boolean(time.posix)))
    if (negated) this.state.status = this.state.status === 0 ? 1 : 0
    else if (this.state.status !== 0 && (node.commands.length > 1 || node.commands.every(isLeaf)))
      await this.#checkErrexit()
  }

  async #checkErrexit(): Promise<void> {
    if (this.#guarded > 0) return
    await this.traps.runForError()
    if (this.state.options.has('errexit')) throw new ShellExit(this.state.status)
  }

  // ---- Pipelines, subshells, jobs

  async #pipeline(node: Pipeline): Promise<void> {
    this.position.offset = node.pos
    const { state, context } = this
    const commands = node.commands.map((command) => this.#textOf(command))
    const lastPipe = state.options.has('lastpipe') && !state.interactive ? new Pipe(context.clock) : undefined
    this.trail.beginCommand()
    const children = this.#startPipeline(node, context.descriptors, state.interactive, lastPipe)
    if (lastPipe) await withChanges(this, new Map([[0, lastPipe.reader]]), () => this.#command(node.commands.at(-1)!))
    const own = lastPipe ? [state.status] : []
    this.command = commands.at(-1)!
    const statuses = [...(await waitForeground(this, children, commands)), ...own]
    state.status = state.options.has('pipefail') ? (statuses.findLast((status) => status !== 0) ?? 0) : statuses.at(-1)!
    state.pipeStatus = statuses
    this.#endCommand()
  }

  /** With `lastPipe`, the last command is not started, and that pipe leads to it. */
  #startPipeline(
    node: Pipeline,
    files: readonly (OpenFile | undefined)[],
    newGroup: boolean,
    lastPipe?: Pipe,
  ): ProcessContext[] {
    const children: ProcessContext[] = []
    let input = files[0]
    let group = 0
    node.commands.forEach((command, index) => {
      const last = index === node.commands.length - 1
      if (last && lastPipe) return
      const pipe = last ? undefined : (index === node.commands.length - 2 && lastPipe) || new Pipe(this.context.clock)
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
    const copiedBytes = state.variables.copiedBytes + 8 * state.positional.length
    this.context.charge(0, copiedBytes / 200_000)
    const guarded = this.#guarded
    const { command } = this
    const loops = this.#loops
    const rounds = this.#rounds
    const at = this.position.save()
    // A command substitution is not a job, so Ctrl-Z must not stop it.
    if (this.state.interactive && !newGroup) state.ignored.add('TSTP')
    if (this.#startsAsynchronously) state.ignored.add('INT').add('QUIT')
    const run = (context: ProcessContext): Promise<number> => {
      const shell = new Interpreter(context, state, this.jobs)
      shell.position.moveTo(at)
      context.growHeap(copiedBytes)
      shell.#guarded = guarded
      shell.#loops = loops
      shell.#rounds = rounds
      shell.command = command
      return shell.runToEnd(async () => {
        await body(shell)
        await shell.traps.runPending()
      })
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
    if (!interactive && (flavour !== 'bash' || files[0] === this.#firstInput)) files[0] = nullFile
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

  // ---- Commands

  /** Runs the only command of a forked subshell. */
  async #last(node: CommandNode): Promise<void> {
    if (node.type === 'Redirected') {
      // Nothing runs afterwards, so the hidden files can close.
      const changes = await redirect(this, node.redirects)
      if (!changes) return
      applyChanges(this, changes)
      return this.#last(node.command)
    }
    this.#final = finalCommand(node)
    if (node.type !== 'Subshell') return this.#command(node)
    // This process is already a subshell, so `( … )` needs no second fork.
    if (this.state.flavour === 'bash') this.#loops = 0
    return this.list(node.body)
  }

  async #command(node: CommandNode): Promise<void> {
    const pause = this.context.work(commandCostMs)
    if (pause) await pause
    if (this.interrupted) throw new Interrupted()
    this.heap.allocate(commandBytes)
    this.position.offset = node.pos
    const { state, substitutions } = this
    const substituted = substitutions.descriptors.length
    const isTraced = node.type !== 'Redirected' && isLeaf(node)
    if (isTraced) this.trail.beginCommand()
    try {
      await this.#dispatch(node)
    } catch (error) {
      await this.failed(error)
    } finally {
      if (substitutions.descriptors.length > substituted) substitutions.closeAfter(substituted)
    }
    if (isTraced) this.#endCommand(roleOf(node))
    if (isLeaf(node)) state.pipeStatus = [state.status]
  }

  #endCommand(role: CommandRole = this.#guarded > 0 ? 'condition' : 'statement'): void {
    const { state } = this
    if (this.trail.endCommand(state.status, role, this.isInLoop)) state.status = Number(state.status === 0)
  }

  #dispatch(node: CommandNode): Promise<void> {
    switch (node.type) {
      case 'Command':
        this.command = this.#textOf(node)
        // bash records a command's line number after reading one word of lookahead.
        if (this.state.flavour === 'bash')
          this.position.offset = (node.prefix[0] ?? node.args[0] ?? node.name ?? node).end
        return runSimpleCommand(this, node, node === this.#final && !this.traps.hasActions)
      case 'Redirected':
        return this.#redirected(node)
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
        return this.#subshell(node)
      case 'Function':
        return this.#define(node)
      case 'TestCommand':
        this.command = this.#textOf(node)
        return runConditional(this, node)
      case 'ArithmeticCommand':
        this.command = this.#textOf(node)
        return runArithmetic(this, node)
      case 'Coproc':
        throw refusal('coproc')
    }
  }

  async #redirected(node: CommandNode & { type: 'Redirected' }): Promise<void> {
    this.context.refusals?.beginCommand()
    const changes = await redirect(this, node.redirects)
    if (!changes) this.context.refusals?.endCommand(this.state.status, false)
    if (changes) await withChanges(this, changes, () => this.#command(node.command))
    else if (!isLeaf(node)) await this.#checkErrexit()
  }

  async #subshell(node: CommandNode): Promise<void> {
    const child = this.fork((shell) => shell.#last(node), undefined, this.state.interactive)
    this.command = this.#textOf(node)
    this.state.status = (await waitForeground(this, [child], [this.command]))[0]!
    this.position.offset = node.end
  }

  async #define({ name, body }: FunctionNode): Promise<void> {
    const { state } = this
    const before = state.functions.get(name.text)
    const invalid = /[$`'"\\]/.test(name.text)
    state.status = invalid || before?.readOnly ? 1 : 0
    if (state.status === 0) state.functions.set(name.text, { ...before, body, source: this.#functionSource() })
    else await this.printError(invalid ? `\`${name.text}': not a valid identifier` : `${name.text}: readonly function`)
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

  get isInLoop(): boolean {
    return this.#rounds > 0
  }

  /** The number of loops that `break` can leave. */
  get loops(): number {
    return this.#loops
  }

  /** Runs one loop iteration. Returns false if the loop must end. */
  async round(body: () => Promise<void>): Promise<boolean> {
    this.#loops++
    this.#rounds++
    try {
      await body()
      return true
    } catch (error) {
      return loopContinues(error)
    } finally {
      this.#rounds--
      if (--this.#loops === 0) this.#leavingLoops = false
    }
  }

  /** Calls a shell function. */
  async call({ body, source }: ShellFunction, words: readonly string[]): Promise<void> {
    const { state, position } = this
    const { positional, frames } = state
    const depthMax = Math.min(callDepthMax, (state.flavour === 'bash' && Number(state.get('FUNCNEST'))) || Infinity)
    if (this.#callers.length >= depthMax)
      throw new ShellError(`${words[0]}: maximum function nesting level exceeded (${depthMax})`, 1)
    const caller = position.save()
    const loops = this.#loops
    state.positional = words.slice(1)
    state.frames = [...frames, { name: words[0]!, file: source.file ?? state.name, caller }]
    state.variables.enterScope('function')
    this.#callers.push(positional)
    this.#loops = 0
    position.source = source
    try {
      if (body.type === 'CompoundList') await this.list(body)
      else await this.#command(body)
    } catch (error) {
      if (!(error instanceof FunctionReturn)) throw error
      state.status = error.status
    } finally {
      this.#loops = loops
      this.#callers.pop()
      position.moveTo(caller)
      state.variables.leaveScope()
      state.frames = frames
      state.positional = positional
    }
    if (state.status !== 0) this.context.causes?.resume(this.context.causes.cause)
  }

  // ---- Errors

  async #guard(run: () => Promise<void>): Promise<void> {
    try {
      await run()
    } catch (error) {
      await this.failed(error)
    }
  }

  /** Reports a refused feature, which only fails its command, or a ShellError, which ends the line or the shell. */
  async failed(error: unknown): Promise<void> {
    const { context, state } = this
    if (error instanceof NotSimulatedError) {
      context.notSimulated(error.feature, error.instead, error)
      state.status = error.exitCode
      return
    }
    if (!(error instanceof ShellError)) throw error
    await this.printError(error.message)
    state.status = error.statusOf(state)
    const exits = error instanceof FatalError || state.isPosix || state.options.has('errexit')
    throw exits && !state.interactive ? new ShellExit(state.status) : new LineAbandoned()
  }
}

/** Undefined if that depends on where the command stands. */
function roleOf(node: CommandNode): CommandRole | undefined {
  if (node.type !== 'Command') return node.type === 'Subshell' ? undefined : 'test'
  const name = node.name?.text
  if (name === '[' || name === 'test') return 'test'
  // `|| true` settles a failure.
  return name === 'true' || name === ':' ? 'condition' : undefined
}

/** Whether a command has a status of its own. For `if`, loops and groups, `set -e` applies to the commands inside. */
function isLeaf(node: CommandNode): boolean {
  if (node.type === 'Redirected') return isLeaf(node.command)
  return (
    node.type === 'Command' ||
    node.type === 'Subshell' ||
    node.type === 'TestCommand' ||
    node.type === 'ArithmeticCommand'
  )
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
