import { optionNames, shoptNames } from '../options.ts'
import { refusal } from '../shell-error.ts'
import { lineAt } from '../execution/source.ts'
import type { ShellFlavour, ShellState } from '../state.ts'
import type { Variable } from './variable.ts'

/** A variable that the shell computes when it is read. Without `set`, an assignment makes it an ordinary variable. */
export interface SpecialVariable {
  readonly attributes?: string
  readonly get: (state: ShellState) => Variable['value']
  readonly set?: (state: ShellState, text: string) => void
}

export const bashVersion = '5.2.37(1)-release'
export const machineType = 'x86_64-pc-linux-gnu'

const now = (state: ShellState): number => state.shell.context.clock.now()
const constant = (value: string): SpecialVariable => ({ get: () => value })
const computed = (get: SpecialVariable['get']): SpecialVariable => ({ get, set: () => {} })
const readOnly = (get: SpecialVariable['get'], attributes = 'r'): SpecialVariable => ({ get, attributes })
const enabled = (state: ShellState, names: readonly string[]): string =>
  names.filter((name) => state.options.has(name)).join(':')

const refused = (name: string): [string, SpecialVariable] => {
  const refuse = (): never => {
    throw refusal(`$${name}`)
  }
  return [name, { get: refuse, set: refuse }]
}

/** After `RANDOM=seed`, bash uses the Park-Miller generator and never repeats the previous number. */
function nextRandom(state: ShellState): number {
  const { random } = state
  if (!random) return state.shell.context.random.below(32_768)
  const { last } = random
  while (random.last === last) {
    random.seed = ((random.seed || 123_459_876) * 16_807) % 2_147_483_647
    random.last = ((random.seed >>> 16) ^ random.seed) & 32_767
  }
  return random.last
}

/** One value for each running function or sourced file, the innermost first, and one for the script itself. */
function stack(state: ShellState, of: (frame: ShellState['frames'][number]) => string, script: string): string[] {
  return [...state.frames.map(of).reverse(), ...(state.runsFile ? [script] : [])]
}

const common: [string, SpecialVariable][] = [['PS4', constant('+ ')]]

const ashAndBash: [string, SpecialVariable][] = [
  [
    'RANDOM',
    {
      attributes: 'i',
      get: (state) => String(nextRandom(state)),
      set: (state, text) => void (state.random = { seed: Number(text) >>> 0, last: 0 }),
    },
  ],
  ['LINENO', computed((state) => String(state.shell.position.line))],
  ['EPOCHSECONDS', computed((state) => String(Math.floor(now(state) / 1000)))],
  ['EPOCHREALTIME', computed((state) => (now(state) / 1000).toFixed(6))],
  ['HOSTNAME', { get: (state) => state.shell.context.hostname }],
]

const bash: [string, SpecialVariable][] = [
  [
    'SECONDS',
    {
      get: (state) => String(Math.floor((now(state) - state.startedAt) / 1000)),
      set: (state, text) => void (state.startedAt = now(state) - 1000 * (parseInt(text, 10) || 0)),
    },
  ],
  ['SRANDOM', computed((state) => String(state.shell.context.random.below(2 ** 32)))],
  ['_', computed((state) => state.lastArgument)],
  ['PIPESTATUS', computed((state) => state.pipeStatus.map(String))],
  [
    'FUNCNAME',
    computed((state) => (state.variables.functionDepth > 0 ? stack(state, ({ name }) => name, 'main') : undefined)),
  ],
  ['BASH_SOURCE', computed((state) => stack(state, ({ file }) => file, state.name))],
  ['BASH_LINENO', computed((state) => stack(state, ({ caller }) => String(lineAt(caller)), '0'))],
  ['BASH_COMMAND', computed((state) => state.beforeTrap?.command ?? state.shell.command)],
  ['BASHPID', computed((state) => String(state.shell.context.pid))],
  ['BASH_SUBSHELL', computed((state) => String(state.subshellDepth))],
  ['BASH_ARGV0', { get: (state) => state.name, set: (state, text) => void (state.name = text) }],
  ['BASH_VERSINFO', readOnly(() => [...bashVersion.match(/\w+/g)!, machineType])],
  ['DIRSTACK', computed((state) => [state.shell.context.cwd, ...state.directories])],
  [
    'GROUPS',
    computed(({ shell: { context } }) => [...new Set([context.groupId, ...context.files.groups])].map(String)),
  ],
  ['HISTCMD', computed((state) => String(state.history.length))],
  ['UID', readOnly((state) => String(state.shell.context.userId), 'ir')],
  ['EUID', readOnly((state) => String(state.shell.context.userId), 'ir')],
  ['SHELLOPTS', readOnly((state) => enabled(state, optionNames(state)))],
  ['BASHOPTS', readOnly((state) => enabled(state, shoptNames))],
  ['BASH', constant('/usr/bin/bash')],
  ['SHELL', constant('/bin/bash')],
  ['TERM', constant('dumb')],
  ['OPTERR', constant('1')],
  ['OSTYPE', constant('linux-gnu')],
  ['HOSTTYPE', constant('x86_64')],
  ['MACHTYPE', constant(machineType)],
  ...['BASH_ALIASES', 'BASH_CMDS', 'BASH_ARGC', 'BASH_ARGV', 'BASH_COMPAT'].map(refused),
]

export const specialVariables: Readonly<Record<ShellFlavour, ReadonlyMap<string, SpecialVariable>>> = {
  dash: new Map(common),
  ash: new Map([
    ...common,
    ...ashAndBash,
    ['FUNCNAME', computed((state) => state.frames.findLast(({ name }) => name !== 'source')?.name)],
  ]),
  bash: new Map([...common, ...ashAndBash, ...bash]),
}
