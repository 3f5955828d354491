import type { CompoundCommand, CompoundList, Redirected } from 'unbash'
import type { Signal } from '../../node/runtime/processes/signals.ts'
import { caps } from '../../node/runtime/processes/budget/limits.ts'
import { spendOnBytes } from '../lib/metered-values.ts'
import type { Source } from './source.ts'

/** The shell to emulate where ash, dash and bash differ. */
export type ShellFlavour = 'ash' | 'dash' | 'bash'

export interface Variable {
  value: string | string[] | Map<string, string>
  exported: boolean
  readOnly: boolean
  integer?: boolean
}

export interface ShellFunction {
  readonly body: CompoundCommand | Redirected | CompoundList
  readonly source: Source
}

export interface ShellOptions {
  errexit: boolean
  errtrace: boolean
  xtrace: boolean
  nounset: boolean
  noglob: boolean
  noclobber: boolean
  allexport: boolean
  pipefail: boolean
  noexec: boolean
  verbose: boolean
}

export const optionLetters: Readonly<Record<string, keyof ShellOptions>> = {
  e: 'errexit',
  E: 'errtrace',
  x: 'xtrace',
  u: 'nounset',
  f: 'noglob',
  C: 'noclobber',
  a: 'allexport',
  n: 'noexec',
  v: 'verbose',
}

function noOptions(): ShellOptions {
  return {
    errexit: false,
    errtrace: false,
    xtrace: false,
    nounset: false,
    noglob: false,
    noclobber: false,
    allexport: false,
    pipefail: false,
    noexec: false,
    verbose: false,
  }
}

/** Everything that a subshell inherits from its parent. */
export class ShellState {
  /** Lines typed at the prompt. */
  readonly history: string[]
  /** Command names that complete on Tab, each with the program that lists its candidates. */
  readonly completers: Map<string, string>
  readonly flavour: ShellFlavour
  readonly variables: Map<string, Variable>
  readonly functions: Map<string, ShellFunction>
  readonly aliases: Map<string, string>
  readonly options: ShellOptions
  readonly traps: Map<Signal | 'EXIT' | 'ERR', string>
  /** Signals that the shell and its children ignore. */
  readonly ignored: Set<Signal>
  /** Signals that were ignored when the shell started. A script cannot trap them. */
  readonly ignoredOnEntry: Set<Signal>
  /** The function call depth at which the ERR trap was set. */
  errorTrapDepth = 0
  /** The values of $? and $BASH_COMMAND from before the running trap; undefined outside a trap. */
  beforeTrap: { readonly status: number; readonly command: string } | undefined
  /** `runsFile`: the shell was started with a script file. `runsArgument`: it was started with -c. */
  runsFile: boolean
  runsArgument = false
  /** The number of commands entered at the prompt. */
  commandCount = 0
  /** The value of $0. */
  name: string
  positional: string[]
  /** The value of $?, the last exit status. */
  status = 0
  /** The value of $$: the PID of the top-level shell, even in a subshell. */
  readonly pid: number
  /** The value of $!, the PID of the last background command. */
  backgroundPid: number | undefined
  interactive = false
  startedAt = 0
  /** For each active function call, the variables that its locals shadow. The innermost call is last. */
  readonly locals: Map<string, Variable | undefined>[] = []

  constructor(flavour: ShellFlavour, name: string, positional: string[], pid: number, inherited?: ShellState) {
    this.history = [...(inherited?.history ?? [])]
    this.completers = new Map(
      inherited?.completers ?? Object.entries({ kubectl: 'kubectl', k: 'kubectl', helm: 'helm' }),
    )
    this.flavour = flavour
    this.name = name
    this.positional = positional
    this.pid = pid
    this.variables = new Map(inherited ? copies(inherited.variables) : [])
    this.functions = new Map(inherited?.functions)
    this.aliases = new Map(inherited?.aliases)
    this.options = inherited ? { ...inherited.options } : noOptions()
    // A subshell resets traps, but ignored signals stay ignored.
    this.traps = new Map(
      [...(inherited?.traps ?? [])].filter(
        ([name, action]) => action === '' || (name === 'ERR' && this.options.errtrace),
      ),
    )
    this.ignored = new Set(inherited?.ignored)
    this.ignoredOnEntry = inherited?.ignoredOnEntry ?? new Set()
    this.runsFile = inherited?.runsFile ?? false
    this.status = inherited?.status ?? 0
    this.backgroundPid = inherited?.backgroundPid
    this.startedAt = inherited?.startedAt ?? 0
  }

  fork(): ShellState {
    const child = new ShellState(this.flavour, this.name, [...this.positional], this.pid, this)
    for (const scope of this.locals) child.locals.push(new Map(scope))
    return child
  }

  /** The approximate memory that forking a subshell copies. Strings are shared, not copied. */
  get copiedBytes(): number {
    let bytes = 8 * this.positional.length + 256 * this.locals.length
    for (const { value } of this.variables.values())
      bytes += 96 + (typeof value === 'string' ? 0 : Array.isArray(value) ? 8 * value.length : 64 * value.size)
    return bytes
  }

  get(name: string): string | undefined {
    const variable = this.variables.get(name)
    if (!variable) return undefined
    const { value } = variable
    if (typeof value === 'string') return value
    return Array.isArray(value) ? value[0] : value.get('0')
  }

  /** Assigns a variable. Throws ReadOnlyError if it is read-only. */
  set(name: string, value: string): void {
    const variable = this.variables.get(name)
    if (!variable) {
      this.variables.set(name, { value, exported: this.options.allexport, readOnly: false })
      return
    }
    if (variable.readOnly) throw new ReadOnlyError(name, this.flavour)
    if (Array.isArray(variable.value) && variable.value.length > 0) variable.value[0] = value
    else if (variable.value instanceof Map) variable.value.set('0', value)
    else variable.value = value
  }

  setElement(name: string, index: string | number, value: string): void {
    let variable = this.variables.get(name)
    if (variable?.readOnly) throw new ReadOnlyError(name, this.flavour)
    if (!variable)
      this.variables.set(
        name,
        (variable = { value: typeof index === 'number' ? [] : new Map(), exported: false, readOnly: false }),
      )
    if (typeof variable.value === 'string') variable.value = [variable.value]
    if (Array.isArray(variable.value)) {
      const at = typeof index === 'number' ? index : Number(index) || 0
      if (at > caps.items) throw new ShellError(`${name}[${at}]: array index exceeds the limit of ${caps.items}`)
      variable.value[at < 0 ? variable.value.length + at : at] = value
    } else variable.value.set(String(index), value)
  }

  setArray(name: string, values: string[] | Map<string, string>): void {
    const variable = this.variables.get(name)
    if (variable?.readOnly) throw new ReadOnlyError(name, this.flavour)
    if (variable) variable.value = values
    else this.variables.set(name, { value: values, exported: false, readOnly: false })
  }

  /** All elements of a variable, in order. */
  elements(name: string): string[] {
    const value = this.variables.get(name)?.value
    if (value === undefined) return []
    if (typeof value === 'string') return [value]
    spendOnBytes(20 * (Array.isArray(value) ? value.length : value.size))
    return Array.isArray(value) ? value.filter((each) => each !== undefined) : [...value.values()]
  }

  unset(name: string): void {
    if (this.variables.get(name)?.readOnly) throw new ReadOnlyError(name, this.flavour)
    this.variables.delete(name)
  }

  export(name: string): void {
    const variable = this.variables.get(name)
    if (variable) variable.exported = true
    else this.variables.set(name, { value: '', exported: true, readOnly: false })
  }

  /** Makes a variable local to the current function. Returns false outside a function. */
  declareLocal(name: string): boolean {
    const scope = this.locals.at(-1)
    if (!scope) return false
    if (!scope.has(name)) {
      const hidden = this.variables.get(name)
      scope.set(name, hidden)
      this.variables.delete(name)
      if (this.flavour !== 'bash' && hidden) this.variables.set(name, { ...hidden })
    }
    return true
  }

  leaveFunction(): void {
    for (const [name, hidden] of this.locals.pop() ?? []) {
      if (hidden) this.variables.set(name, hidden)
      else this.variables.delete(name)
    }
  }

  environment(): Map<string, string> {
    const env = new Map<string, string>()
    for (const [name, variable] of this.variables)
      if (variable.exported && typeof variable.value === 'string') env.set(name, variable.value)
    return env
  }
}

function copies(variables: ReadonlyMap<string, Variable>): Map<string, Variable> {
  const result = new Map<string, Variable>()
  for (const [name, variable] of variables) {
    const value = variable.value
    result.set(name, {
      ...variable,
      value: typeof value === 'string' ? value : Array.isArray(value) ? [...value] : new Map(value),
    })
  }
  return result
}

/** An expansion or assignment failed: the command (and a non-interactive shell) ends with this message. */
export class ShellError extends Error {
  readonly status: number
  readonly #bashStatus: number
  constructor(message: string, status = 1, bashStatus = status) {
    super(message)
    this.status = status
    this.#bashStatus = bashStatus
  }

  statusOf({ flavour, runsArgument }: ShellState): number {
    const status = flavour === 'bash' ? this.#bashStatus : this.status
    // Only `bash -c` itself exits with 127 for an unset variable.
    return status === 127 && !runsArgument ? 1 : status
  }
}

/** Thrown when fork fails because the pod has reached its PID limit. */
export class ForkError extends ShellError {
  constructor(flavour: ShellFlavour) {
    super(
      {
        bash: 'fork: Resource temporarily unavailable',
        dash: 'Cannot fork',
        ash: "can't fork: Resource temporarily unavailable",
      }[flavour],
      2,
      254,
    )
  }
}

class ReadOnlyError extends ShellError {
  constructor(name: string, flavour: ShellFlavour) {
    super(`${name}: ${flavour === 'bash' ? 'readonly variable' : 'is read only'}`, 2, 1)
  }
}
