import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { printError, linesOf, openInput, readText } from '../../lib/text-input.ts'
import {
  add,
  compare,
  decimalText,
  divide,
  isZero,
  mathFunction,
  multiply,
  negative,
  parseDecimal,
  raise,
  remainder,
  squareRoot,
  toScale,
  whole,
  type Decimal,
} from './decimal.ts'
import { HeapMeter } from '../../../node/runtime/processes/budget/heap-meter.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { bcOptions } from '../tool-options.ts'

type Node =
  | { readonly type: 'number'; readonly text: string }
  | { readonly type: 'name'; readonly name: string; readonly index?: Node }
  | { readonly type: 'call'; readonly name: string; readonly given: readonly Node[] }
  | { readonly type: 'unary' | 'group'; readonly operator: string; readonly operand: Node }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Node; readonly right: Node }
  | { readonly type: 'assign'; readonly operator: string; readonly target: Node; readonly value: Node }
  | { readonly type: 'step'; readonly by: 1 | -1; readonly before: boolean; readonly target: Node }

type Statement =
  | { readonly type: 'value'; readonly value: Node }
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'print'; readonly given: readonly (Node | string)[] }
  | { readonly type: 'if'; readonly test: Node; readonly yes: Statement; readonly no?: Statement }
  | {
      readonly type: 'loop'
      readonly start?: Node
      readonly test?: Node
      readonly step?: Node
      readonly body: Statement
    }
  | { readonly type: 'block'; readonly body: readonly Statement[] }
  | {
      readonly type: 'define'
      readonly name: string
      readonly parameters: readonly string[]
      readonly locals: readonly string[]
      readonly body: Statement
    }
  | { readonly type: 'return'; readonly value?: Node }
  | { readonly type: 'break' | 'continue' | 'quit' }

class BcError extends Error {}
class Return extends Error {
  readonly value: Decimal
  constructor(value: Decimal) {
    super('return')
    this.value = value
  }
}
class Break extends Error {}
class Continue extends Error {}
class Quit extends Error {}

const tokenPattern =
  /^(?:"[^"]*"|[0-9A-F]+\.?[0-9A-F]*|\.[0-9A-F]+|[a-z][a-z0-9_]*|\+\+|--|[-+*/%^]=|[<>=!]=|&&|\|\||[^\s])/

function tokensOf(source: string): string[] {
  const tokens: string[] = []
  let rest = source
    .replace(/\/\*[\s\S]*?\*\//g, ' ')
    .replace(/#[^\n]*/g, '')
    .replace(/\\\n/g, '')
  for (;;) {
    rest = rest.replace(/^[ \t\r]+/, '')
    if (rest === '') return tokens
    const token = rest.startsWith('\n') ? '\n' : tokenPattern.exec(rest)![0]
    tokens.push(token)
    rest = rest.slice(token.length)
  }
}

/** Parses the bc source read so far. Throws BcError. */
function parse(source: string): Statement[] {
  const tokens = tokensOf(source)
  let at = 0
  const peek = (text: string): boolean => tokens[at] === text
  const take = (text: string): boolean => (peek(text) ? (at++, true) : false)
  const expect = (text: string): void => {
    if (!take(text)) throw new BcError(`bad expression at '${tokens.slice(at).join(' ').trim()}'`)
  }
  const levels = [['||'], ['&&'], ['<', '<=', '==', '!=', '>=', '>'], ['+', '-'], ['*', '/', '%']]
  const expression = (): Node => {
    const left = level(0)
    const operator = tokens[at] ?? ''
    if (/^[-+*/%^]?=$/.test(operator)) {
      if (left.type !== 'name') throw new BcError(`bad expression at '${tokens.slice(at).join(' ').trim()}'`)
      at++
      return { type: 'assign', operator: operator.slice(0, -1), target: left, value: expression() }
    }
    return left
  }
  const level = (depth: number): Node => {
    if (depth === levels.length) return unary()
    let left = level(depth + 1)
    while (levels[depth]!.includes(tokens[at] ?? ''))
      left = { type: 'binary', operator: tokens[at++]!, left, right: level(depth + 1) }
    return left
  }
  const unary = (): Node => {
    if (peek('-') || peek('!')) return { type: 'unary', operator: tokens[at++]!, operand: unary() }
    const base = step()
    return take('^') ? { type: 'binary', operator: '^', left: base, right: unary() } : base
  }
  const step = (): Node => {
    if (take('++')) return { type: 'step', by: 1, before: true, target: primary() }
    if (take('--')) return { type: 'step', by: -1, before: true, target: primary() }
    const target = primary()
    if (target.type === 'name' && take('++')) return { type: 'step', by: 1, before: false, target }
    if (target.type === 'name' && take('--')) return { type: 'step', by: -1, before: false, target }
    return target
  }
  const primary = (): Node => {
    const token = tokens[at++]
    if (token === '(') {
      const operand = expression()
      expect(')')
      return { type: 'group', operator: '', operand }
    }
    if (token !== undefined && /^[0-9A-F.]/.test(token) && token !== '.') return { type: 'number', text: token }
    if (token === undefined || !/^[a-z]/.test(token))
      throw new BcError(`bad expression at '${[token, ...tokens.slice(at)].join(' ').trim()}'`)
    if (take('(')) {
      const given: Node[] = []
      if (!peek(')')) {
        do given.push(expression())
        while (take(','))
      }
      expect(')')
      return { type: 'call', name: token, given }
    }
    if (!take('[')) return { type: 'name', name: token }
    const index = expression()
    expect(']')
    return { type: 'name', name: token, index }
  }
  const lines = (): void => {
    while (peek('\n')) at++
  }
  const names = (end: string): string[] => {
    const found: string[] = []
    while (tokens[at] !== undefined && !take(end)) {
      if (/^[a-z]/.test(tokens[at]!)) found.push(tokens[at]!)
      at++
    }
    return found
  }
  const statement = (): Statement => {
    if (take('{')) {
      const body: Statement[] = []
      for (;;) {
        while (take('\n') || take(';'));
        if (take('}')) return { type: 'block', body }
        if (at >= tokens.length) throw new BcError("bad expression at ''")
        body.push(statement())
      }
    }
    if (tokens[at]?.startsWith('"')) return { type: 'text', text: tokens[at++]!.slice(1, -1) }
    if (take('print')) {
      const given: (Node | string)[] = []
      do given.push(tokens[at]?.startsWith('"') ? tokens[at++]!.slice(1, -1) : expression())
      while (take(','))
      return { type: 'print', given }
    }
    if (take('if')) {
      expect('(')
      const test = expression()
      expect(')')
      lines()
      const yes = statement()
      const mark = at
      while (take('\n') || take(';'));
      if (!take('else')) {
        at = mark
        return { type: 'if', test, yes }
      }
      lines()
      return { type: 'if', test, yes, no: statement() }
    }
    if (take('while')) {
      expect('(')
      const test = expression()
      expect(')')
      lines()
      return { type: 'loop', test, body: statement() }
    }
    if (take('for')) {
      expect('(')
      const start = peek(';') ? undefined : expression()
      expect(';')
      const test = peek(';') ? undefined : expression()
      expect(';')
      const next = peek(')') ? undefined : expression()
      expect(')')
      lines()
      return { type: 'loop', start, test, step: next, body: statement() }
    }
    if (take('define')) {
      const name = tokens[at++] ?? ''
      expect('(')
      const parameters = names(')')
      lines()
      expect('{')
      while (take('\n') || take(';'));
      const locals: string[] = []
      if (take('auto'))
        for (; tokens[at] !== undefined && !peek(';') && !peek('\n'); at++)
          if (/^[a-z]/.test(tokens[at]!)) locals.push(tokens[at]!)
      // Put back an opening brace, so that the rest of the body parses as a block.
      tokens[--at] = '{'
      return { type: 'define', name, parameters, locals, body: statement() }
    }
    if (take('return'))
      return { type: 'return', value: [';', '\n', '}', undefined].includes(tokens[at]) ? undefined : expression() }
    for (const word of ['break', 'continue', 'quit', 'halt'])
      if (take(word)) return { type: word === 'halt' ? 'quit' : (word as 'quit') }
    return { type: 'value', value: expression() }
  }
  const program: Statement[] = []
  for (;;) {
    while (take('\n') || take(';'));
    if (at >= tokens.length) return program
    program.push(statement())
    if (at < tokens.length && !peek('\n') && !peek(';'))
      throw new BcError(`bad statement terminator at '${tokens.slice(at).join('').trim()}'`)
  }
}

class Calculator {
  readonly #context: ProcessContext
  readonly #variables = new Map<string, Decimal>()
  readonly #functions = new Map<string, Extract<Statement, { type: 'define' }>>()
  #depth = 0
  readonly #heap: HeapMeter

  constructor(context: ProcessContext, scale: number) {
    this.#context = context
    this.#heap = new HeapMeter(context, () => [this.#variables])
    this.#variables.set('scale', whole(scale))
    this.#variables.set('ibase', whole(10))
    this.#variables.set('obase', whole(10))
  }

  get #scale(): number {
    return Number(this.#variables.get('scale')!.value)
  }

  async run(statement: Statement): Promise<void> {
    const pause = this.#context.work(0.003)
    if (pause) await pause
    const write = (text: string): Promise<void> => this.#context.stdout.write(text)
    const obase = (): number => Number(this.#variables.get('obase')!.value)
    switch (statement.type) {
      case 'value': {
        const value = await this.#value(statement.value)
        if (statement.value.type === 'assign') return
        this.#variables.set('last', value)
        return write(`${decimalText(value, obase())}\n`)
      }
      case 'text':
        return write(statement.text)
      case 'print':
        for (const each of statement.given)
          await write(
            typeof each === 'string'
              ? each.replace(/\\n/g, '\n').replace(/\\t/g, '\t')
              : decimalText(await this.#value(each), obase()),
          )
        return
      case 'if':
        if (!isZero(await this.#value(statement.test))) await this.run(statement.yes)
        else if (statement.no) await this.run(statement.no)
        return
      case 'loop':
        if (statement.start) await this.#value(statement.start)
        while (!statement.test || !isZero(await this.#value(statement.test))) {
          try {
            await this.run(statement.body)
          } catch (error) {
            if (error instanceof Break) return
            if (!(error instanceof Continue)) throw error
          }
          if (statement.step) await this.#value(statement.step)
        }
        return
      case 'block':
        for (const each of statement.body) await this.run(each)
        return
      case 'define':
        this.#functions.set(statement.name, statement)
        return
      case 'return':
        throw new Return(statement.value ? await this.#value(statement.value) : whole(0))
      case 'break':
        throw new Break()
      case 'continue':
        throw new Continue()
      case 'quit':
        throw new Quit()
    }
  }

  async #key(node: Extract<Node, { type: 'name' }>): Promise<string> {
    return node.index ? `${node.name}[${toScale(await this.#value(node.index), 0).value}]` : node.name
  }

  async #value(node: Node): Promise<Decimal> {
    switch (node.type) {
      case 'number':
        return parseDecimal(node.text, Number(this.#variables.get('ibase')!.value))
      case 'name':
        return this.#variables.get(await this.#key(node)) ?? whole(0)
      case 'group':
        return this.#value(node.operand)
      case 'unary': {
        const value = await this.#value(node.operand)
        return node.operator === '-' ? negative(value) : whole(isZero(value) ? 1 : 0)
      }
      case 'step': {
        const key = await this.#key(node.target as Extract<Node, { type: 'name' }>)
        const before = this.#variables.get(key) ?? whole(0)
        const after = add(before, whole(node.by))
        this.#heap.allocate(256 + bigintBytes(after.value))
        this.#variables.set(key, after)
        return node.before ? after : before
      }
      case 'assign': {
        const key = await this.#key(node.target as Extract<Node, { type: 'name' }>)
        const value = await this.#value(node.value)
        const result =
          node.operator === '' ? value : this.#compute(node.operator, this.#variables.get(key) ?? whole(0), value)
        this.#heap.allocate(256 + bigintBytes(result.value))
        this.#variables.set(key, key === 'scale' || key.endsWith('base') ? toScale(result, 0) : result)
        return result
      }
      case 'binary':
        return this.#compute(node.operator, await this.#value(node.left), await this.#value(node.right))
      case 'call': {
        const given: Decimal[] = []
        for (const each of node.given) given.push(await this.#value(each))
        return this.#call(node.name, given)
      }
    }
  }

  #compute(operator: string, a: Decimal, b: Decimal): Decimal {
    const scale = this.#scale
    if ((operator === '/' || operator === '%') && isZero(b)) throw new BcError('divide by zero')
    switch (operator) {
      case '+':
        return add(a, b)
      case '-':
        return add(a, negative(b))
      case '*':
        return multiply(a, b, scale)
      case '/':
        return divide(a, b, scale)
      case '%':
        return remainder(a, b, scale)
      case '^':
        return raise(a, toScale(b, 0).value, scale)
      case '&&':
        return whole(!isZero(a) && !isZero(b) ? 1 : 0)
      case '||':
        return whole(!isZero(a) || !isZero(b) ? 1 : 0)
      default: {
        const order = compare(a, b)
        return whole(
          { '<': order < 0, '<=': order <= 0, '==': order === 0, '!=': order !== 0, '>=': order >= 0, '>': order > 0 }[
            operator
          ]
            ? 1
            : 0,
        )
      }
    }
  }

  async #call(name: string, given: readonly Decimal[]): Promise<Decimal> {
    const first = given[0] ?? whole(0)
    const defined = this.#functions.get(name)
    if (!defined) {
      if (name === 'sqrt') {
        if (first.value < 0n) throw new BcError('negative number')
        return squareRoot(first, this.#scale)
      }
      if (name === 'length') return whole(String(first.value).replace('-', '').length)
      if (name === 'scale') return whole(first.scale)
      if (/^[esalc]$/.test(name)) return mathFunction(name, first, this.#scale)
      throw new BcError(`undefined function: ${name}()`)
    }
    if (++this.#depth > 1000) throw new BcError('stack overflow')
    const names = [...defined.parameters, ...defined.locals]
    const saved = names.map((each) => this.#variables.get(each))
    names.forEach((each, index) => this.#variables.set(each, given[index] ?? whole(0)))
    try {
      await this.run(defined.body)
      return whole(0)
    } catch (error) {
      if (!(error instanceof Return)) throw error
      return error.value
    } finally {
      this.#depth--
      names.forEach((each, index) =>
        saved[index] ? this.#variables.set(each, saved[index]) : this.#variables.delete(each),
      )
    }
  }
}

/** bc: evaluates each line as it is read, once its braces are balanced. */
export const bc: Program = async (context) => {
  const options = await readOptions(context, bcOptions)
  const calculator = new Calculator(context, options.flags.has('l') ? 20 : 0)
  const interactive = context.descriptors[0]?.terminal !== undefined
  const work = async (source: string): Promise<boolean> => {
    try {
      for (const statement of parse(source)) await calculator.run(statement)
      return true
    } catch (error) {
      if (!(error instanceof BcError)) throw error
      await printError(context, error.message)
      return interactive
    }
  }
  try {
    for (const path of options.operands) if (!(await work(await readText(openInput(context, path))))) return 1
    let pending = ''
    for await (const { text } of linesOf(context.stdin)) {
      pending += `${text}\n`
      const bare = pending.replace(/"[^"]*"/g, '')
      if ((bare.match(/\{/g)?.length ?? 0) > (bare.match(/\}/g)?.length ?? 0) || text.endsWith('\\')) continue
      const source = pending
      pending = ''
      if (!(await work(source))) return 1
    }
  } catch (error) {
    if (!(error instanceof Quit)) throw error
  }
  return 0
}
