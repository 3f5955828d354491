import type { ArithmeticCommand, ArithmeticFor, Case, For, If, Select, While } from 'unbash'
import { evaluate } from '../expansion/arithmetic.ts'
import { commandCostMs } from './control-flow.ts'
import { readLine } from '../builtins/input-builtins.ts'
import type { Interpreter } from './interpreter.ts'
import { ArithmeticError, FatalError, ReadOnlyError } from '../shell-error.ts'
import { traceCompound } from './trace.ts'
import { isName } from '../variables/variable.ts'

/** Compound commands: if, while, until, for, select, case and `((…))`. */

export async function runIf(shell: Interpreter, node: If): Promise<void> {
  const take = (list: If['then']): Promise<void> => shell.trail.branch(() => shell.list(list), shell.state)
  if (await shell.condition(node.clause)) return take(node.then)
  for (const elif of node.elif) if (await shell.condition(elif.clause)) return take(elif.then)
  if (node.else) return take(node.else)
  shell.state.status = 0
}

export async function runWhile(shell: Interpreter, node: While): Promise<void> {
  let status = 0
  for (;;) {
    // Charge CPU time for each iteration, so that a loop with an empty body still advances virtual time.
    const pause = shell.context.work(commandCostMs)
    if (pause) await pause
    let over = false
    const goesOn = await shell.round(async () => {
      over = (await shell.condition(node.clause)) !== (node.kind === 'while')
      if (!over) await shell.list(node.body)
    })
    if (over) break
    status = shell.state.status
    if (!goesOn) break
  }
  shell.state.status = status
}

/** The values of a `for` or `select`. Undefined, after an error, if the variable's name is invalid. */
async function loopValues(shell: Interpreter, node: For | Select): Promise<readonly string[] | undefined> {
  const { state } = shell
  if (!isName(node.name.text)) {
    if (state.flavour !== 'bash') throw new FatalError('Syntax error: Bad for loop variable')
    await shell.printError(`\`${node.name.text}': not a valid identifier`)
    state.status = 1
    return undefined
  }
  if (!node.wordlist) return state.positional
  const values: string[] = []
  for (const word of node.wordlist) for (const field of await shell.expansion.fields(word)) values.push(field)
  return values
}

export async function runFor(shell: Interpreter, node: For): Promise<void> {
  const { state } = shell
  const name = node.name.text
  const values = await loopValues(shell, node)
  if (values?.length === 0) state.status = 0
  for (const value of values ?? []) {
    await traceCompound(shell, () => `for ${name} in ${node.wordlist?.map(({ text }) => text).join(' ') ?? '"$@"'}`)
    const variable = state.variables.find(name)
    // A nameref is pointed at each value in turn.
    if (variable?.attributes.includes('n')) variable.value = value
    else state.set(name, value)
    if (!(await shell.round(() => shell.list(node.body)))) break
    const pause = shell.context.work(commandCostMs)
    if (pause) await pause
  }
}

/** Evaluates an expression as a command does. An error only makes that command fail, and gives undefined. */
export async function attempt<T>(shell: Interpreter, label: string, run: () => T): Promise<T | undefined> {
  try {
    return run()
  } catch (error) {
    if (!(error instanceof ArithmeticError || error instanceof ReadOnlyError)) throw error
    await shell.printError(error.message, error instanceof ArithmeticError ? label : undefined)
    shell.state.status = 1
    return undefined
  }
}

async function arithmetic(shell: Interpreter, source: string): Promise<bigint | undefined> {
  const text = await shell.expansion.arithmeticText(source)
  await traceCompound(shell, () => `(( ${text} ))`)
  return attempt(shell, '((', () => evaluate(shell.state, text))
}

export async function runArithmetic(shell: Interpreter, node: ArithmeticCommand): Promise<void> {
  shell.state.status = (await arithmetic(shell, node.body)) ? 0 : 1
}

export async function runArithmeticFor(shell: Interpreter, node: ArithmeticFor): Promise<void> {
  const header = shell.position.source.text.slice(node.pos, node.body.pos)
  const [initialize = '', test = '', update = ''] = clausesOf(header.slice(header.indexOf('((') + 2))
  if ((await arithmetic(shell, initialize)) === undefined) return
  shell.state.status = 0
  while (test.trim() === '' || (await arithmetic(shell, test))) {
    if (!(await shell.round(() => shell.list(node.body)))) break
    shell.position.offset = node.pos
    if ((await arithmetic(shell, update)) === undefined) return
    const pause = shell.context.work(commandCostMs)
    if (pause) await pause
  }
}

/** Splits `a; b; c))` at its semicolons. */
function clausesOf(text: string): string[] {
  const clauses = ['']
  let depth = 0
  for (const character of text) {
    if (character === '(') depth++
    if (character === ')' && depth-- === 0) break
    if (character === ';' && depth === 0) clauses.push('')
    else clauses[clauses.length - 1] += character
  }
  return clauses
}

export async function runSelect(shell: Interpreter, node: Select): Promise<void> {
  const { context, state } = shell
  const values = await loopValues(shell, node)
  if (values?.length === 0) state.status = 0
  if (!values?.length) return
  for (let line: string | undefined = ''; ;) {
    if (line === '') await context.stderr.write(values.map((value, index) => `${index + 1}) ${value}\n`).join(''))
    await context.stderr.write(state.get('PS3') ?? '#? ')
    line = await readLine(shell)
    if (line === undefined) {
      await context.stdout.write('\n')
      state.status = 1
      return
    }
    if (line === '') continue
    state.set('REPLY', line)
    state.set(node.name.value, values[Number(line) - 1] ?? '')
    if (!(await shell.round(() => shell.list(node.body)))) return
  }
}

export async function runCase(shell: Interpreter, node: Case): Promise<void> {
  const { state, expansion } = shell
  await traceCompound(shell, () => `case ${node.word.text} in`)
  shell.trail.beginCommand()
  const subject = expansion.localized(await expansion.text(node.word))
  shell.trail.endCommand(0, 'test', shell.isInLoop)
  const syntax = { ignoreCase: state.options.has('nocasematch') }
  let falling = false
  let status = 0
  for (const item of node.items) {
    let matches: boolean = falling
    for (const pattern of item.pattern) matches ||= (await expansion.pattern(pattern, syntax)).matches(subject)
    if (!matches) continue
    await shell.list(item.body)
    status = item.body.commands.length > 0 ? state.status : 0
    falling = item.terminator === ';&'
    if (!item.terminator?.endsWith('&')) break
  }
  state.status = status
}
