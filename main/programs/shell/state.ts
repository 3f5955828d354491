import type { CompoundCommand, CompoundList, Redirected } from 'unbash'
import type { Signal } from '../../node/runtime/processes/signals.ts'
import type { Interpreter } from './execution/interpreter.ts'
import { bashDefaults } from './options.ts'
import type { Place, Source } from './execution/source.ts'
import { Variables } from './variables/variables.ts'

/** The shell to emulate where ash, dash and bash differ. */
export type ShellFlavour = 'ash' | 'dash' | 'bash'

/** Commands, each with the program that completes its arguments. */
const defaultCompleters = 'k kubectl kubectx kubens kustomize helm kubeadm crictl etcdctl etcdutl systemctl journalctl'
  .split(' ')
  .map((name) => [name, name === 'k' ? 'kubectl' : name] as const)

export interface ShellFunction {
  readonly body: CompoundCommand | Redirected | CompoundList
  readonly source: Source
  readonly exported?: boolean
  readonly readOnly?: boolean
}

/** A running function or sourced file. */
export interface Frame {
  /** The function's name, or `source`. */
  readonly name: string
  readonly file: string
  readonly caller: Place
}

/** Everything that a subshell inherits from its parent. */
export class ShellState {
  /** Lines typed at the prompt. */
  readonly history: string[]
  /** Command names that complete on Tab, each with the program that lists its candidates. */
  readonly completers: Map<string, string>
  readonly flavour: ShellFlavour
  readonly variables: Variables
  readonly functions: Map<string, ShellFunction>
  readonly aliases: Map<string, string>
  /** Where each command was found, by its name and PATH. */
  readonly commandPaths = new Map<string, string>()
  /** The `set` and `shopt` options that are on. */
  readonly options: Set<string>
  readonly traps: Map<Signal | 'EXIT' | 'ERR', string>
  /** The parent's traps, which `trap` lists in a subshell that has set none. */
  parentTraps: ShellState['traps'] | undefined
  /** Signals that the shell and its children ignore. */
  readonly ignored: Set<Signal>
  /** Signals that were ignored when the shell started. A script cannot trap them. */
  readonly ignoredOnEntry: Set<Signal>
  /** The function call depth at which the ERR trap was set. */
  errorTrapDepth = 0
  /** The values of $? and $BASH_COMMAND from before the running trap; undefined outside a trap. */
  beforeTrap: { readonly status: number; readonly command: string } | undefined
  /** `runsFile`: the shell was started with a script file. `runsArgument`: it was started with -c. */
  runsFile = false
  runsArgument = false
  dashHasPipefail = false
  /** The number of commands entered at the prompt. */
  commandCount = 0
  /** The value of $0. */
  name: string
  positional: readonly string[]
  /** The value of $?, the last exit status. */
  status = 0
  /** The value of $PIPESTATUS. */
  pipeStatus: readonly number[] = []
  /** The value of $_. */
  lastArgument = ''
  /** The value of $$: the PID of the top-level shell, even in a subshell. */
  readonly pid: number
  /** The value of $!, the PID of the last background command. */
  backgroundPid: number | undefined
  interactive = false
  /** The time at which $SECONDS was 0. */
  startedAt = 0
  /** Set once the script has assigned to RANDOM. A subshell is seeded anew. */
  random: { seed: number; last: number } | undefined
  subshellDepth = 0
  /** How often `set -x` repeats the first character of PS4. */
  traceDepth = 1
  /** The position of `getopts` inside a group of letters. */
  optionOffset = 1
  /** The innermost call is last. */
  frames: readonly Frame[] = []
  /** The directories that `pushd` has saved, the latest first. */
  directories: readonly string[] = []
  /** The values that `ulimit` has set, by `S` or `H` and the option letter. */
  limits: Readonly<Record<string, string>> = {}
  /** Private, so that the heap meter does not follow it. */
  #shell: Interpreter | undefined

  constructor(flavour: ShellFlavour, name: string, positional: readonly string[], pid: number, parent?: ShellState) {
    this.history = [...(parent?.history ?? [])]
    this.completers = new Map(parent?.completers ?? defaultCompleters)
    this.flavour = flavour
    this.name = name
    this.positional = positional
    this.pid = pid
    this.variables = new Variables(this, parent?.variables)
    this.functions = new Map(parent?.functions)
    this.aliases = new Map(parent?.aliases)
    this.options = new Set(parent?.options ?? (flavour === 'bash' ? bashDefaults : ['expand_aliases']))
    // A subshell resets traps, but ignored signals stay ignored.
    this.traps = new Map(
      [...(parent?.traps ?? [])].filter(
        ([name, action]) => action === '' || (name === 'ERR' && this.options.has('errtrace')),
      ),
    )
    this.ignored = new Set(parent?.ignored)
    this.ignoredOnEntry = parent?.ignoredOnEntry ?? new Set()
  }

  fork(): ShellState {
    const child = new ShellState(this.flavour, this.name, this.positional, this.pid, this)
    child.parentTraps = this.flavour === 'dash' ? undefined : (this.parentTraps ?? this.traps)
    child.runsFile = this.runsFile
    child.dashHasPipefail = this.dashHasPipefail
    child.status = this.status
    child.pipeStatus = this.pipeStatus
    child.lastArgument = this.lastArgument
    child.backgroundPid = this.backgroundPid
    child.startedAt = this.startedAt
    child.subshellDepth = this.subshellDepth + 1
    child.traceDepth = this.traceDepth
    child.optionOffset = this.optionOffset
    child.frames = this.frames
    child.directories = this.directories
    child.limits = this.limits
    return child
  }

  /** The interpreter that runs with this state. */
  get shell(): Interpreter {
    return this.#shell!
  }

  set shell(shell: Interpreter) {
    this.#shell = shell
  }

  /** Whether special builtins follow POSIX: their errors end the shell, and assignments before them persist. */
  get isPosix(): boolean {
    return this.flavour !== 'bash' || this.options.has('posix')
  }

  /** Whether a character is a UTF-8 sequence. Otherwise it is a byte. */
  get isUtf8(): boolean {
    if (this.flavour !== 'bash') return this.flavour === 'ash'
    return /utf-?8/i.test(this.get('LC_ALL') || this.get('LC_CTYPE') || this.get('LANG') || '')
  }

  get separators(): string {
    return this.get('IFS') ?? ' \t\n'
  }

  get(name: string): string | undefined {
    return this.variables.get(name)
  }

  /** Assigns a variable. Throws ShellError. */
  set(name: string, value: string): void {
    this.variables.set(name, value)
  }

  environment(): Map<string, string> {
    return this.variables.environment()
  }
}
