import { formatDate, zoneOf } from '../../lib/date-text.ts'
import { builtinError, out, type Builtin } from './builtin.ts'
import { shellTests } from '../execution/conditional.ts'
import { declare } from './declare-builtins.ts'
import * as directories from './directory-builtins.ts'
import { unescapeText } from '../expansion/escapes.ts'
import { exec } from '../execution/external.ts'
import * as flow from './flow-builtins.ts'
import { writeHistory } from '../interactive/history-file.ts'
import * as input from './input-builtins.ts'
import * as processes from './job-builtins.ts'
import { ulimit, umask } from './limit-builtins.ts'
import * as lookup from './lookup-builtins.ts'
import { set, shopt } from './option-builtins.ts'
import { formatPrintf } from './printf.ts'
import { ArithmeticError, BuiltinError, manual, refusal, ShellError } from '../shell-error.ts'
import * as signals from './signal-builtins.ts'
import type { ShellFlavour } from '../state.ts'
import { binaryOperators, testArguments } from './test-expression.ts'
import * as variables from './variable-builtins.ts'
import { parseReference } from '../variables/variable.ts'
import { help } from './help.ts'

const echo: Builtin = async (shell, words) => {
  const { flavour, options } = shell.state
  const dash = flavour === 'dash'
  let at = 1
  let letters = dash || options.has('xpg_echo') ? 'e' : ''
  while (dash ? at === 1 && words[at] === '-n' : /^-[neE]+$/.test(words[at] ?? '')) letters += words[at++]!
  const joined = words.slice(at).join(' ')
  const escapes = letters.lastIndexOf('e') > letters.lastIndexOf('E')
  const { text, stop } = escapes
    ? unescapeText(joined, flavour === 'bash' ? 'echo' : 'argument', dash)
    : { text: joined, stop: false }
  await out(shell, stop || letters.includes('n') ? text : `${text}\n`)
  return 0
}

const printf: Builtin = async (shell, words, { flags, operands }) => {
  const { context, state } = shell
  const { flavour } = state
  const [format, ...values] = operands.slice(flavour === 'ash' && operands[0] === '--' ? 1 : 0)
  const name = flags.get('v')
  const target = name === undefined ? undefined : parseReference(name)
  if (name !== undefined && !target) throw new BuiltinError(`\`${name}': not a valid identifier`, 2, 2)
  const usage = { bash: '[-v var] format [arguments]', dash: 'format [arg ...]', ash: 'FORMAT [ARGUMENT...]' }[flavour]
  if (format === undefined) throw new BuiltinError(`usage: printf ${usage}`, 2, 2)
  const time = (pattern: string, seconds: number): string => {
    const at = seconds === -1 ? context.clock.now() : seconds === -2 ? state.startedAt : seconds * 1000
    return formatDate(pattern || '%X', at, zoneOf(state.environment().get('TZ')))
  }
  const { text, errors } = formatPrintf(format, values, flavour, flavour === 'bash' ? time : undefined)
  for (const error of errors) await builtinError(shell, words, error)
  if (target) state.variables.write(target, text.split('\0', 1)[0]!)
  else await out(shell, text)
  return errors.length === 0 ? 0 : flavour === 'dash' && errors.some((error) => error.endsWith('directive')) ? 2 : 1
}

const test: Builtin = (shell, words) => {
  const { flavour } = shell.state
  const closing = { '[': ']', '[[': ']]' }[words[0]!]
  if (closing && (words.length === 1 || words.at(-1) !== closing))
    return builtinError(shell, words, flavour === 'bash' ? "missing `]'" : `missing ${closing}`, 2)
  const operands = words.slice(1, closing ? -1 : undefined)
  try {
    return testArguments(
      shell.context,
      operands,
      flavour === 'bash' ? shellTests(shell) : undefined,
      flavour === 'dash',
    )
      ? 0
      : 1
  } catch (error) {
    if (!(error instanceof ShellError) || error instanceof ArithmeticError) throw error
    const bad = error.message === 'out of range' ? '' : /^(.*): bad number$/s.exec(error.message)?.[1]
    const text =
      bad === undefined
        ? misplaced(operands, error.message, flavour)
        : { bash: `${bad}: integer expression expected`, dash: `Illegal number: ${bad}`, ash: error.message }[flavour]
    return builtinError(shell, words, text, 2)
  }
}

/** Returns each shell's error message for a malformed `test` expression. */
function misplaced(operands: readonly string[], text: string, flavour: ShellFlavour): string {
  const [first, second] = operands
  if (!/operator expected$|unknown operand$/.test(text) || second === undefined) return text
  if (operands.length === 2 && binaryOperators.has(second) && flavour !== 'bash') return `${second}: argument expected`
  if (flavour === 'dash') return `${first}: unexpected operator`
  if (flavour === 'ash') return operands.length === 2 ? `${second}: unknown operand` : text
  return operands.length === 2
    ? text
    : operands.length === 3
      ? `${second}: binary operator expected`
      : 'too many arguments'
}

const history: Builtin = async (shell, words, { flags, operands }) => {
  const { flavour, history: lines } = shell.state
  if (flags.size > 0) {
    if (operands.length > 0) throw refusal('history with a file name')
    // Each command is appended to the file when it is entered, so `-a` has nothing left to do.
    if (flags.has('c')) lines.length = 0
    if (flags.has('w')) writeHistory(shell)
    return 0
  }
  const [count] = flavour === 'bash' ? operands : []
  if (count !== undefined && !/^\+?\d+$/.test(count)) throw new BuiltinError(`${count}: numeric argument required`)
  if (count !== undefined && operands.length > 1) return shell.tooManyArguments(words)
  await out(
    shell,
    lines
      .map((line, index) =>
        flavour === 'bash' ? `${String(index + 1).padStart(5)}  ${line}\n` : `${String(index).padStart(4)} ${line}\n`,
      )
      .slice(Math.max(0, lines.length - Number(count ?? Infinity)))
      .join(''),
  )
  return 0
}

/** Supports only the form in the completion setup of kubectl and Helm: `complete -o default -F __start_kubectl NAME`. */
const complete: Builtin = ({ state }, _, { flags, operands }) => {
  const program = /kubectl|helm/.exec(flags.get('F') ?? '')?.[0]
  if (!program) throw refusal('programmable completion', 'the command fails; only kubectl and Helm complete')
  for (const name of operands) state.completers.set(name, program)
  return 0
}

const times: Builtin = async (shell) => {
  const { context, state } = shell
  const digits = state.flavour === 'dash' ? 6 : 3
  const seconds = (context.processes().find(({ pid }) => pid === context.pid)?.cpuMs ?? 0) / 1000
  const none = `0m${(0).toFixed(digits)}s`
  context.notSimulated("the CPU time of a shell's children", 'times shows 0', { manual })
  await out(shell, `${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(digits)}s ${none}\n${none} ${none}\n`)
  return 0
}

/** The implementation of each builtin. `builtinInterfaces` says which of them a shell has. */
export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>(
  Object.entries({
    ':': () => 0,
    '.': flow.source,
    '[': test,
    '[[': test,
    alias: lookup.alias,
    bg: processes.background,
    break: flow.loopControl,
    builtin: lookup.builtin,
    caller: flow.caller,
    cd: directories.cd,
    chdir: directories.cd,
    command: lookup.command,
    complete,
    continue: flow.loopControl,
    declare,
    dirs: directories.dirs,
    disown: processes.disown,
    echo,
    eval: flow.evalBuiltin,
    exec,
    exit: flow.exit,
    export: declare,
    false: ({ context }) => {
      context.refusals?.givesUp()
      return 1
    },
    fg: processes.foreground,
    getopts: variables.getopts,
    hash: lookup.hash,
    help,
    history,
    jobs: processes.jobs,
    kill: signals.kill,
    let: variables.letBuiltin,
    local: declare,
    logout: flow.exit,
    mapfile: input.mapfile,
    popd: directories.popd,
    printf,
    pushd: directories.pushd,
    pwd: directories.pwd,
    read: input.read,
    readarray: input.mapfile,
    readonly: declare,
    return: flow.returnBuiltin,
    set,
    shift: variables.shift,
    shopt,
    source: flow.source,
    test,
    times,
    trap: signals.trap,
    true: () => 0,
    type: lookup.type,
    typeset: declare,
    ulimit,
    umask,
    unalias: lookup.unalias,
    unset: variables.unset,
    wait: processes.wait,
  }),
)
