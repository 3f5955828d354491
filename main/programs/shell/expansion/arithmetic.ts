import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { ArithmeticError, UnboundError } from '../shell-error.ts'
import type { ShellState } from '../state.ts'

/**
 * Shell arithmetic on 64-bit integers. The shell expands an expression's text before it parses it, so the script
 * parser's tree cannot be used.
 */

const depthMax = 600
const plainNumber = /^-?(?:0|[1-9]\d{0,17})$/
const tokenPattern = /\s*(\d[\w@#]*|[A-Za-z_]\w*|<<=|>>=|\*\*|\+\+|--|<<|>>|&&|\|\||[-+*/%&|^<>=!]=|\S|$)/y
const assignmentOperator = /^(?:[-+*/%&|^]|<<|>>)?=$/
const digits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_'

const precedence = new Map(
  ['||', '&&', '|', '^', '&', '== !=', '< > <= >=', '<< >>', '+ -', '* / %', '**'].flatMap((level, index) =>
    level.split(' ').map((operator) => [operator, index + 1] as const),
  ),
)

const wrap = (value: bigint): bigint => BigInt.asIntN(64, value)
const truth = (value: boolean): bigint => (value ? 1n : 0n)

/** Evaluates expanded text as `$((…))` does. An empty string is 0. Throws ShellError. */
export function evaluate(state: ShellState, text: string, depth = 0): bigint {
  return plainNumber.test(text) ? BigInt(text) : new Evaluator(state, text, depth).run()
}

/** A variable or an array element. */
interface Target {
  readonly name: string
  readonly key: string | number | undefined
}

class Evaluator {
  readonly #state: ShellState
  readonly #text: string
  #depth: number
  #token = ''
  #start = 0
  #end = 0
  /** Positive in an operand that `&&`, `||` or `?:` skips. */
  #skipping = 0
  /** Set if the last operand was a variable alone. */
  #target: Target | undefined

  constructor(state: ShellState, text: string, depth: number) {
    this.#state = state
    this.#text = text
    this.#depth = depth
  }

  run(): bigint {
    this.#next()
    if (this.#token === '' && this.#state.flavour !== 'dash') return 0n
    const value = this.#list()
    if (this.#token === '') return value
    const known = /^[\w(){}:=!~]/.test(this.#token)
    return this.#fail(
      known ? 'syntax error in expression' : 'syntax error: invalid arithmetic operator',
      'expecting EOF',
    )
  }

  #fail(bash: string, dash: string, ash = 'arithmetic syntax error'): never {
    const text = this.#text
    throw new ArithmeticError(
      {
        bash: `${text.trimStart()}: ${bash} (error token is "${text.slice(this.#start)}")`,
        dash: `arithmetic expression: ${dash}: "${text}"`,
        ash,
      }[this.#state.flavour],
    )
  }

  #next(): void {
    spend(0.0002)
    tokenPattern.lastIndex = this.#end
    let token = tokenPattern.exec(this.#text)![1]!
    const start = tokenPattern.lastIndex - token.length
    // `++` and `--` are two signs unless they touch a variable.
    if (token === '++' || token === '--' || token === '**') {
      const touches = /^[A-Za-z_]/.test(this.#token) || /^\s*[A-Za-z_]/.test(this.#text.slice(start + 2))
      if (this.#state.flavour === 'dash' || (token !== '**' && !touches)) token = token[0]!
    }
    this.#token = token
    this.#end = start + token.length
    if (token !== '') this.#start = start
  }

  #take(token: string): boolean {
    if (this.#token !== token) return false
    this.#next()
    return true
  }

  #list(): bigint {
    let value = this.#assignment()
    while (this.#state.flavour !== 'dash' && this.#take(',')) value = this.#assignment()
    return value
  }

  #assignment(): bigint {
    const left = this.#conditional()
    const operator = this.#token
    if (!assignmentOperator.test(operator)) return left
    const target = this.#target
    if (!target) return this.#fail('attempted assignment to non-variable', 'expecting EOF')
    this.#next()
    const right = this.#nested(() => this.#assignment())
    return this.#store(target, operator === '=' ? right : this.#compute(operator.slice(0, -1), left, right))
  }

  #conditional(): bigint {
    const test = this.#binary(1)
    if (!this.#take('?')) return test
    const consequent = this.#nested(() => this.#list(), test === 0n)
    if (!this.#take(':')) this.#fail("`:' expected for conditional expression", "expecting ':'")
    const alternate = this.#nested(() => this.#conditional(), test !== 0n)
    return test === 0n ? alternate : consequent
  }

  #nested(operand: () => bigint, skipped = false): bigint {
    if (++this.#depth > depthMax)
      this.#fail('expression recursion level exceeded', 'nesting too deep', 'expression recursion loop detected')
    if (skipped) this.#skipping++
    const value = operand()
    if (skipped) this.#skipping--
    this.#depth--
    this.#target = undefined
    return value
  }

  #binary(lowest: number): bigint {
    let left = this.#unary()
    for (;;) {
      const operator = this.#token
      const level = precedence.get(operator) ?? 0
      if (level < lowest) return left
      this.#next()
      const skipped = operator === '&&' ? left === 0n : operator === '||' && left !== 0n
      const right = this.#nested(() => this.#binary(operator === '**' ? level : level + 1), skipped)
      left = this.#compute(operator, left, right)
    }
  }

  #unary(): bigint {
    const token = this.#token
    if (token === '++' || token === '--') {
      this.#next()
      const target = this.#variable()
      return this.#store(target, wrap(this.#load(target) + (token === '++' ? 1n : -1n)))
    }
    if (token === '-' || token === '+' || token === '!' || token === '~') {
      this.#next()
      const value = this.#nested(() => this.#unary())
      return token === '-' ? wrap(-value) : token === '!' ? truth(value === 0n) : token === '~' ? ~value : value
    }
    if (this.#take('(')) {
      const value = this.#nested(() => this.#list())
      if (!this.#take(')')) this.#fail("missing `)'", "expecting ')'")
      return value
    }
    if (/^\d/.test(token)) {
      const value = this.#number(token)
      this.#target = undefined
      this.#next()
      return value
    }
    const target = this.#variable()
    const value = this.#token === '=' ? 0n : this.#load(target)
    this.#target = target
    if (this.#take('++')) this.#store(target, wrap(value + 1n))
    else if (this.#take('--')) this.#store(target, wrap(value - 1n))
    return value
  }

  #variable(): Target {
    const name = this.#token
    if (!/^[A-Za-z_]/.test(name)) this.#fail('syntax error: operand expected', 'expecting primary')
    let key: Target['key']
    if (this.#text[this.#end] === '[' && this.#state.flavour === 'bash') {
      const { variables } = this.#state
      const subscript = this.#subscript()
      if (this.#skipping > 0) key = 0
      else if (variables.lookUp(name)?.value instanceof Map) key = variables.expandSubscript(subscript)
      else key = Number(this.#nested(() => evaluate(this.#state, variables.expandSubscript(subscript), this.#depth)))
    }
    this.#next()
    return { name, key }
  }

  #subscript(): string {
    const text = this.#text
    const start = this.#end
    for (let at = start, open = 0; at < text.length; at++) {
      if (text[at] === '\\') at++
      else if (text[at] === '[') open++
      else if (text[at] === ']' && --open === 0) {
        this.#end = at + 1
        return text.slice(start + 1, at)
      }
    }
    return this.#fail('bad array subscript', 'expecting EOF')
  }

  #load({ name, key }: Target): bigint {
    if (this.#skipping > 0) return 0n
    const state = this.#state
    const text = key === undefined ? state.get(name) : state.variables.element(name, key)
    if (text === undefined && state.flavour === 'bash' && state.options.has('nounset'))
      if (key === undefined || !state.variables.lookUp(name)) throw new UnboundError(name, state.flavour)
    if (!text?.trim()) return 0n
    if (state.flavour === 'dash' && !/^\s*[-+]?(?:0[xX][\da-fA-F]+|0[0-7]*|[1-9]\d*)\s*$/.test(text))
      throw new ArithmeticError(`Illegal number: ${text}`)
    return this.#nested(() => evaluate(state, text, this.#depth))
  }

  #store({ name, key }: Target, value: bigint): bigint {
    this.#target = undefined
    if (this.#skipping > 0) return value
    if (key === undefined) this.#state.set(name, String(value))
    else this.#state.variables.setElement(name, key, String(value))
    return value
  }

  #number(token: string): bigint {
    if (plainNumber.test(token)) return BigInt(token)
    const [, given, hex, octal, rest = ''] = /^(?:([1-9]\d*)#|(0[xX])|(0))?(.*)$/.exec(token)!
    const base = given ? Number(given) : hex ? 16 : octal ? 8 : 10
    if (given && (base < 2 || base > 64 || this.#state.flavour === 'dash'))
      this.#fail('invalid arithmetic base', 'expecting EOF')
    if (given && rest === '') this.#fail('invalid integer constant', 'expecting EOF')
    let value = 0n
    for (const character of base <= 36 ? rest.toLowerCase() : rest) {
      const digit = digits.indexOf(character)
      if (digit < 0 || digit >= base)
        this.#fail(digit < 0 ? 'invalid number' : 'value too great for base', 'expecting EOF')
      value = wrap(value * BigInt(base) + BigInt(digit))
    }
    return value
  }

  #compute(operator: string, a: bigint, b: bigint): bigint {
    if (this.#skipping > 0) return 0n
    switch (operator) {
      case '+':
        return wrap(a + b)
      case '-':
        return wrap(a - b)
      case '*':
        return wrap(a * b)
      case '/':
      case '%':
        if (b === 0n) this.#fail('division by 0', 'division by zero', 'divide by zero')
        return wrap(operator === '/' ? a / b : a % b)
      case '**':
        if (b < 0n) this.#fail('exponent less than 0', '', 'exponent less than 0')
        return power(a, b)
      case '<<':
        return wrap(a << (b & 63n))
      case '>>':
        return a >> (b & 63n)
      case '&':
        return a & b
      case '|':
        return a | b
      case '^':
        return a ^ b
      case '&&':
        return truth(a !== 0n && b !== 0n)
      case '||':
        return truth(a !== 0n || b !== 0n)
      case '!=':
        return truth(a !== b)
      default:
        return truth(operator.includes(a < b ? '<' : a > b ? '>' : '='))
    }
  }
}

function power(base: bigint, exponent: bigint): bigint {
  let result = 1n
  for (; exponent > 0n; exponent >>= 1n, base = wrap(base * base)) if (exponent & 1n) result = wrap(result * base)
  return result
}
