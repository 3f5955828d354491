import { encodeBytes, normalizeBytes, splitBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import { formatDate } from '../../lib/date-text.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { memoryFile } from '../../shell/execution/memory-file.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError, openInput, readAll } from '../../lib/text-input.ts'
import type { AwkProgram, Expression, Rule, Statement } from './syntax.ts'
import { RecordReader } from './records.ts'
import {
  AwkError,
  compute,
  formatted,
  isNumeric,
  isTrue,
  mawkIntegerMax,
  nothing,
  numberOf,
  textOf,
  type Value,
} from './values.ts'
import { HeapMeter } from '../../../node/runtime/processes/budget/heap-meter.ts'
import { checkTextLength, LimitExceeded } from '../../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { concatenate, spendOnItems } from '../../lib/metered-values.ts'
import { Pipe } from '../../../node/runtime/processes/pipe.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import { patternCompiler } from './patterns.ts'
import { unescape } from './tokenize.ts'

/** Deeper calls end the program with an error. */
const callDepthMax = 900
const elementBytes = 192

class Next extends Error {}
class NextFile extends Error {}
class Break extends Error {}
class Continue extends Error {}
class Return extends Error {
  readonly value: Value
  constructor(value: Value) {
    super('return')
    this.value = value
  }
}
class Exit extends Error {
  readonly code: number | undefined
  constructor(code: number | undefined) {
    super('exit')
    this.code = code
  }
}

/**
 * An awk variable, which becomes a scalar or an array on first use. For a parameter passed an untyped variable, `from`
 * is the caller's variable, so that both become the same array.
 */
interface Cell {
  value?: Value
  array?: Map<string, Value>
  readonly from?: Cell
}

/**
 * Evaluation uses generators that yield a promise only when they must wait, so that all other code runs synchronously.
 */
type Steps<T> = Generator<Promise<unknown>, T, unknown>

export class AwkMachine {
  readonly #context: ProcessContext
  readonly #program: AwkProgram
  readonly #globals = new Map<string, Cell>()
  readonly #outputs = new Map<string, OpenFile>()
  /** Buffered output of `print | command`, by command. The command runs when its pipe is closed. */
  readonly #pipes = new Map<string, string>()
  readonly #inputs = new Map<string, RecordReader>()
  readonly #pattern: (source: string) => Pattern
  readonly #busybox: boolean
  readonly #wholeMax: number
  readonly #word: RegExp
  #frame: Map<string, Cell> | undefined
  readonly #callers: (Map<string, Cell> | undefined)[] = []
  readonly #heap: HeapMeter
  #fields: string[] = ['']
  #output = ''
  #main: RecordReader | undefined
  #argument = 1
  #tookInput = false
  #code = 0
  #seed = 0
  #seededRandom: (() => number) | undefined

  constructor(context: ProcessContext, program: AwkProgram, words: readonly string[]) {
    this.#context = context
    this.#program = program
    this.#busybox = isBusybox(context)
    this.#pattern = patternCompiler(context)
    this.#heap = new HeapMeter(context, () => [this.#globals, this.#frame, this.#callers, this.#fields, this.#pipes])
    this.#word = isBusybox(context) ? /[^ \t-\r]+/g : /[^ \t\n]+/g
    this.#wholeMax = isBusybox(context) ? 2 ** 53 : mawkIntegerMax
    for (const [name, value] of [
      ['FS', ' '],
      ['OFS', ' '],
      ['ORS', '\n'],
      ['RS', '\n'],
      ['SUBSEP', '\x1c'],
      ['OFMT', '%.6g'],
      ['CONVFMT', '%.6g'],
      ['FILENAME', ''],
      ['NR', 0],
      ['FNR', 0],
      ['NF', 0],
      ['RSTART', 0],
      ['RLENGTH', -1],
      ['ARGC', words.length],
    ] as const)
      this.#globals.set(name, { value })
    this.#globals.set('ENVIRON', {
      array: new Map([...context.env].map(([name, value]) => [name, { loose: splitBytes(value) }])),
    })
    this.#globals.set('ARGV', { array: new Map(words.map((word, index) => [String(index), { loose: word }])) })
  }

  set(name: string, value: Value): void {
    const cell = this.#cell(name)
    cell.value = value
    if (name === 'NF' && cell === this.#globals.get('NF')) this.#resize(numberOf(value))
  }

  async run(): Promise<number> {
    const { rules, patterns } = this.#program
    for (const source of patterns) this.#pattern(source)
    const lineRules = rules.filter((rule) => rule.when === 'line')
    const active = new Set<Rule>()
    try {
      for (const rule of rules) if (rule.when === 'begin' && rule.body) await this.#drive(this.#execute(rule.body))
      if (lineRules.length > 0 || rules.some((rule) => rule.when === 'end')) {
        for (let record = await this.#nextRecord(); record !== undefined; record = await this.#nextRecord()) {
          this.#split(record)
          try {
            for (const rule of lineRules) {
              if (!(await this.#drive(this.#selects(rule, active)))) continue
              if (rule.body) await this.#drive(this.#execute(rule.body))
              else this.#output += this.#fields[0]! + this.#text('ORS')
            }
          } catch (error) {
            if (error instanceof NextFile) this.#main = undefined
            else if (!(error instanceof Next)) throw error
          }
          const pause = this.#context.work(0.003)
          if (pause) await pause
          if (this.#output !== '') await this.flush()
        }
      }
    } catch (error) {
      if (!(error instanceof Exit)) throw error
      if (error.code !== undefined) this.#code = error.code
    }
    try {
      for (const rule of rules) if (rule.when === 'end' && rule.body) await this.#drive(this.#execute(rule.body))
    } catch (error) {
      if (!(error instanceof Exit)) throw error
      if (error.code !== undefined) this.#code = error.code
    }
    await this.flush()
    for (const command of [...this.#pipes.keys()]) await this.#close(command)
    return this.#code
  }

  /** Runs a generator to completion, awaiting each promise that it yields. */
  async #drive<T>(steps: Steps<T>): Promise<T> {
    let step = steps.next()
    while (!step.done) {
      try {
        step = steps.next(await step.value)
      } catch (error) {
        if (!(error instanceof FileError)) throw error
        step = steps.throw(error)
      }
    }
    return step.value
  }

  /** Reads the next record from the files in ARGV. `name=value` operands are applied when they are reached. */
  async #nextRecord(): Promise<string | undefined> {
    for (;;) {
      if (!this.#main) {
        const path = this.#nextPath()
        if (path === undefined) return undefined
        try {
          this.#main = new RecordReader(openInput(this.#context, path), this.#pattern)
          this.#globals.get('FILENAME')!.value = path
          this.#globals.get('FNR')!.value = 0
        } catch (error) {
          if (!(error instanceof FileError)) throw error
          await printError(
            this.#context,
            this.#busybox ? `${path}: ${error.message}` : `cannot open ${path} (${error.message})`,
          )
          this.#code = this.#busybox ? 1 : 2
          if (!this.#busybox) return undefined
          continue
        }
      }
      const record = await this.#main.next(this.#text('RS'))
      if (record !== undefined) {
        for (const name of ['NR', 'FNR']) this.#globals.get(name)!.value = numberOf(this.#globals.get(name)!.value!) + 1
        return record
      }
      this.#main = undefined
    }
  }

  #nextPath(): string | undefined {
    const words = this.#globals.get('ARGV')!.array!
    while (this.#argument < numberOf(this.#globals.get('ARGC')!.value!)) {
      const word = textOf(words.get(String(this.#argument++)) ?? nothing)
      const assignment = /^([A-Za-z_]\w*)=([\s\S]*)$/.exec(word)
      if (assignment) this.set(assignment[1]!, { loose: unescape(assignment[2]!, this.#busybox) })
      else if (word !== '') {
        this.#tookInput = true
        return word
      }
    }
    if (this.#tookInput) return undefined
    this.#tookInput = true
    return '-'
  }

  async flush(): Promise<void> {
    const text = this.#output
    this.#output = ''
    if (text !== '') await this.#context.stdout.write(text)
  }

  /** Runs a shell command. With `captures`, its output is returned. */
  async #shell(
    command: string,
    input: string | undefined,
    captures: boolean,
  ): Promise<{ readonly code: number; readonly text: Uint8Array }> {
    await this.flush()
    await this.#context.flushOutput()
    const files = [...this.#context.descriptors]
    if (input !== undefined) files[0] = memoryFile(input)
    const pipe = new Pipe()
    pipe.reader.retain()
    if (captures) files[1] = pipe.writer
    const child = this.#context.spawn(['sh', '-c', normalizeBytes(command)], { files })
    try {
      const text = await readAll({ read: async (limit) => pipe.reader.read(limit), owner: this.#context }, 'text')
      return { code: await child.wait(), text }
    } finally {
      pipe.reader.release()
    }
  }

  async #close(name: string): Promise<number> {
    const piped = this.#pipes.get(name)
    this.#pipes.delete(name)
    if (piped !== undefined) return (await this.#shell(name, piped, false)).code
    return this.#outputs.delete(name) || this.#inputs.delete(name) ? 0 : -1
  }

  *#selects(rule: Rule, active: Set<Rule>): Steps<boolean> {
    if (!rule.from) return true
    if (!rule.to) return isTrue(yield* this.#value(rule.from))
    if (!active.has(rule)) {
      if (!isTrue(yield* this.#value(rule.from))) return false
      active.add(rule)
    }
    if (isTrue(yield* this.#value(rule.to))) active.delete(rule)
    return true
  }

  #text(name: string): string {
    return textOf(this.#globals.get(name)!.value!)
  }

  #shown(value: Value, format: 'OFMT' | 'CONVFMT' = 'CONVFMT'): string {
    return typeof value === 'number' ? textOf(value, this.#text(format), this.#wholeMax) : textOf(value)
  }

  #split(line: string): void {
    this.#fields = [line, ...this.#pieces(line, this.#text('FS'))]
    this.#globals.get('NF')!.value = this.#fields.length - 1
  }

  #pieces(text: string, separator: string, isPattern = false): string[] {
    if (text === '') return []
    spend(text.length / 30_000)
    if (separator === ' ' && !isPattern) return text.match(this.#word) ?? []
    if (separator === '') return [...text]
    const pieces = separator.length === 1 && !isPattern ? text.split(separator) : this.#pattern(separator).split(text)
    return this.#busybox && this.#text('RS') === '' ? pieces.flatMap((piece) => piece.split('\n')) : pieces
  }

  *#fieldIndex(expression: Expression): Steps<number> {
    const index = Math.trunc(numberOf(yield* this.#value(expression)))
    if (index >= 0) return index
    throw new AwkError(`run time error: negative field index $${index}`, 'cmd. line:1: Access to negative field')
  }

  #resize(count: number): void {
    spendOnItems(count)
    while (this.#fields.length - 1 < count) this.#fields.push('')
    this.#fields.length = count + 1
    this.#rebuild()
  }

  #rebuild(): void {
    this.#fields[0] = this.#fields.slice(1).join(this.#text('OFS'))
  }

  #cell(name: string): Cell {
    let cell = this.#frame?.get(name) ?? this.#globals.get(name)
    if (!cell) this.#globals.set(name, (cell = {}))
    return cell
  }

  #array(name: string): Map<string, Value> {
    const arrayOf = (cell: Cell): Map<string, Value> => (cell.array ??= cell.from ? arrayOf(cell.from) : new Map())
    return arrayOf(this.#cell(name))
  }

  *#key(index: readonly Expression[]): Steps<string> {
    const parts: string[] = []
    for (const each of index) parts.push(this.#shown(yield* this.#value(each)))
    const key = parts.join(this.#text('SUBSEP'))
    this.#heap.allocate(elementBytes + key.length)
    spend(0.0005 + key.length / 1_000_000)
    return key
  }

  *#execute(statement: Statement): Steps<void> {
    switch (statement.type) {
      case 'block':
        for (const each of statement.body) yield* this.#execute(each)
        return
      case 'expression':
        yield* this.#value(statement.expression)
        return
      case 'print':
        return yield* this.#print(statement)
      case 'if':
        if (isTrue(yield* this.#value(statement.test))) yield* this.#execute(statement.yes)
        else if (statement.no) yield* this.#execute(statement.no)
        return
      case 'while':
        for (let first = statement.after; first || isTrue(yield* this.#value(statement.test)); first = false)
          if (!(yield* this.#round(statement.body))) return
        return
      case 'for':
        if (statement.start) yield* this.#execute(statement.start)
        while (!statement.test || isTrue(yield* this.#value(statement.test))) {
          if (!(yield* this.#round(statement.body))) return
          if (statement.step) yield* this.#execute(statement.step)
        }
        return
      case 'each':
        spend(this.#array(statement.array).size / 50_000)
        for (const key of [...this.#array(statement.array).keys()]) {
          this.set(statement.name, key)
          if (!(yield* this.#round(statement.body))) return
        }
        return
      case 'delete':
        if (statement.index) this.#array(statement.name).delete(yield* this.#key(statement.index))
        else this.#array(statement.name).clear()
        return
      case 'next':
        throw new Next()
      case 'nextfile':
        throw new NextFile()
      case 'break':
        throw new Break()
      case 'continue':
        throw new Continue()
      case 'return':
        throw new Return(statement.value ? yield* this.#value(statement.value) : nothing)
      case 'exit':
        throw new Exit(statement.code ? numberOf(yield* this.#value(statement.code)) : undefined)
    }
  }

  /** Runs one loop iteration. Returns false if the loop must end. */
  *#round(body: Statement): Steps<boolean> {
    const pause = this.#context.work(0.0005)
    if (pause) yield pause
    try {
      yield* this.#execute(body)
    } catch (error) {
      spend(0.01)
      if (error instanceof Break) return false
      if (!(error instanceof Continue)) throw error
    }
    return true
  }

  *#print(statement: Extract<Statement, { type: 'print' }>): Steps<void> {
    const values: Value[] = []
    for (const each of statement.given) values.push(yield* this.#value(each))
    const text = statement.formatted
      ? formatted(textOf(values[0] ?? ''), values.slice(1), this.#busybox)
      : (values.length === 0
          ? this.#fields[0]!
          : values.map((value) => this.#shown(value, 'OFMT')).join(this.#text('OFS'))) + this.#text('ORS')
    spend(0.001 + text.length / 500_000)
    if (!statement.to) {
      this.#output += text
      if (this.#output.length > 4096) yield this.flush()
      return
    }
    const to = this.#shown(yield* this.#value(statement.to))
    if (statement.way === '|') {
      this.#heap.allocate(text.length)
      this.#pipes.set(to, concatenate(this.#pipes.get(to) ?? '', text))
      return
    }
    if (to === '/dev/stdout' || to === '-') {
      this.#output += text
      if (this.#output.length > 4096) yield this.flush()
      return
    }
    if (to === '/dev/stderr') {
      yield this.flush()
      yield this.#context.stderr.write(text)
      return
    }
    let file = this.#outputs.get(to)
    if (!file) {
      try {
        file = openPath(this.#context, to, statement.way === '>>' ? 'append' : 'write')
      } catch (error) {
        if (!(error instanceof FileError)) throw error
        yield printError(
          this.#context,
          this.#busybox ? `can't open '${to}': ${error.message}` : `cannot open ${to} (${error.message})`,
        )
        throw new Exit(2)
      }
      this.#outputs.set(to, file)
    }
    const room = file.write(encodeBytes(text))
    if (room) yield room
  }

  *#assign(target: Expression, value: Value): Steps<Value> {
    if (typeof value !== 'number') {
      const { length } = textOf(value)
      checkTextLength(length)
      // Appending to a variable is charged only for the added length, not for the whole string.
      const before = target.type === 'variable' ? textOf(this.#cell(target.name).value ?? '').length : 0
      this.#heap.allocate(Math.max(0, length - before))
    }
    if (target.type === 'variable') this.set(target.name, value)
    else if (target.type === 'element') this.#array(target.name).set(yield* this.#key(target.index), value)
    else if (target.type === 'field') {
      const index = yield* this.#fieldIndex(target.index)
      if (index === 0) this.#split(this.#shown(value))
      else {
        spendOnItems(Math.max(index, this.#fields.length))
        while (this.#fields.length <= index) this.#fields.push('')
        this.#fields[index] = this.#shown(value)
        this.#globals.get('NF')!.value = this.#fields.length - 1
        this.#rebuild()
      }
    }
    return value
  }

  *#value(expression: Expression): Steps<Value> {
    spend(0.0002)
    switch (expression.type) {
      case 'number':
      case 'string':
        return expression.value
      case 'pattern':
        return this.#pattern(expression.source).test(this.#fields[0]!) ? 1 : 0
      case 'variable':
        return this.#cell(expression.name).value ?? nothing
      case 'element': {
        const array = this.#array(expression.name)
        const key = yield* this.#key(expression.index)
        let value = array.get(key)
        if (value === undefined) array.set(key, (value = nothing))
        return value
      }
      case 'field':
        return { loose: this.#fields[yield* this.#fieldIndex(expression.index)] ?? '' }
      case 'in':
        return this.#array(expression.array).has(yield* this.#key(expression.index)) ? 1 : 0
      case 'unary': {
        const value = yield* this.#value(expression.operand)
        return expression.operator === '!'
          ? isTrue(value)
            ? 0
            : 1
          : expression.operator === '-'
            ? -numberOf(value)
            : numberOf(value)
      }
      case 'choice':
        return yield* this.#value(isTrue(yield* this.#value(expression.test)) ? expression.yes : expression.no)
      case 'step': {
        const before = numberOf(yield* this.#value(expression.target))
        yield* this.#assign(expression.target, before + expression.by)
        return expression.prefix ? before + expression.by : before
      }
      case 'assign': {
        const value = yield* this.#value(expression.value)
        if (expression.operator === '') return yield* this.#assign(expression.target, value)
        return yield* this.#assign(
          expression.target,
          yield* this.#compute(expression.operator, numberOf(yield* this.#value(expression.target)), numberOf(value)),
        )
      }
      case 'binary':
        return yield* this.#binary(expression)
      case 'call':
        return yield* this.#call(expression.name, expression.given)
      case 'apply':
        return yield* this.#apply(expression.name, expression.given)
      case 'getline':
        return yield* this.#getline(expression)
    }
  }

  *#compute(operator: string, a: number, b: number): Steps<number> {
    if ((operator === '/' || operator === '%') && b === 0 && this.#busybox) {
      yield printError(this.#context, 'cmd. line:1: Division by zero')
      throw new Exit(1)
    }
    return compute(operator, a, b)
  }

  *#binary({ operator, left, right }: Extract<Expression, { type: 'binary' }>): Steps<Value> {
    if (operator === '&&') return isTrue(yield* this.#value(left)) && isTrue(yield* this.#value(right)) ? 1 : 0
    if (operator === '||') return isTrue(yield* this.#value(left)) || isTrue(yield* this.#value(right)) ? 1 : 0
    if (operator === '~' || operator === '!~') {
      const text = this.#shown(yield* this.#value(left))
      const source = right.type === 'pattern' ? right.source : this.#shown(yield* this.#value(right))
      return this.#pattern(source).test(text) === (operator === '~') ? 1 : 0
    }
    const a = yield* this.#value(left)
    const b = yield* this.#value(right)
    if (operator === ' ') {
      const [first, second] = [this.#shown(a), this.#shown(b)]
      checkTextLength(first.length + second.length)
      return concatenate(first, second)
    }
    if (/^[<>=!]/.test(operator)) {
      const numeric = isNumeric(a) && isNumeric(b)
      const [x, y] = numeric ? [numberOf(a), numberOf(b)] : [this.#shown(a), this.#shown(b)]
      const order = x < y ? -1 : x > y ? 1 : 0
      return {
        '<': order < 0,
        '<=': order <= 0,
        '==': order === 0,
        '!=': order !== 0,
        '>=': order >= 0,
        '>': order > 0,
      }[operator]
        ? 1
        : 0
    }
    return yield* this.#compute(operator, numberOf(a), numberOf(b))
  }

  *#apply(name: string, given: readonly Expression[]): Steps<Value> {
    const called = this.#program.functions.get(name)
    if (this.#callers.length > callDepthMax)
      throw new LimitExceeded(`function calls nested deeper than ${callDepthMax}`)
    const pause = this.#context.work(0.001, 0.015)
    if (pause) yield pause
    if (!called) {
      yield printError(
        this.#context,
        this.#busybox ? 'cmd. line:1: Call to undefined function' : `function ${name} never defined`,
      )
      throw new Exit(this.#busybox ? 1 : 2)
    }
    const frame = new Map<string, Cell>()
    for (const [index, parameter] of called.parameters.entries()) {
      const expression = given[index]
      const from = expression?.type === 'variable' ? this.#cell(expression.name) : undefined
      frame.set(
        parameter,
        !expression
          ? {}
          : from && from.value === undefined
            ? from.array
              ? { array: from.array }
              : { from }
            : { value: yield* this.#value(expression) },
      )
    }
    this.#callers.push(this.#frame)
    this.#frame = frame
    try {
      yield* this.#execute(called.body)
      return nothing
    } catch (error) {
      if (!(error instanceof Return)) throw error
      return error.value
    } finally {
      this.#frame = this.#callers.pop()
    }
  }

  *#getline({ from, source, target }: Extract<Expression, { type: 'getline' }>): Steps<Value> {
    let record: string | undefined
    if (!source) record = (yield this.#nextRecord()) as string | undefined
    else {
      const name = this.#shown(yield* this.#value(source))
      let reader = this.#inputs.get(name)
      if (!reader) {
        try {
          reader = new RecordReader(
            from === '|'
              ? memoryReader(((yield this.#shell(name, undefined, true)) as { readonly text: Uint8Array }).text)
              : openInput(this.#context, name),
            this.#pattern,
          )
        } catch (error) {
          if (!(error instanceof FileError)) throw error
          return -1
        }
        this.#inputs.set(name, reader)
      }
      record = (yield reader.next(this.#text('RS'))) as string | undefined
      if (record !== undefined && from === '|')
        this.#globals.get('NR')!.value = numberOf(this.#globals.get('NR')!.value!) + 1
    }
    if (record === undefined) return 0
    if (target) yield* this.#assign(target, { loose: record })
    else this.#split(record)
    return 1
  }

  *#call(name: string, given: readonly Expression[]): Steps<Value> {
    const first = given[0]
    if (name === 'length' && first?.type === 'variable') {
      const cell = this.#cell(first.name)
      if (cell.array ?? cell.from?.array) return this.#array(first.name).size
    }
    const values: Value[] = []
    // Pass regex literals as their source instead of matching them against $0, and do not evaluate split's array.
    for (const [index, each] of given.entries())
      values.push(
        each.type === 'pattern' ? each.source : name === 'split' && index === 1 ? 0 : yield* this.#value(each),
      )
    const text = (index: number): string => this.#shown(values[index] ?? nothing)
    const number = (index: number): number => numberOf(values[index] ?? nothing)
    if (name !== 'length' && name !== 'substr') spend(0.001 + text(0).length / 500_000)
    switch (name) {
      case 'length':
        return first ? text(0).length : this.#fields[0]!.length
      case 'substr': {
        const start = Math.trunc(number(1))
        // A start before the text does not shorten the result. mawk even lengthens it.
        const length = given[2] ? Math.trunc(number(2)) - (this.#busybox ? 0 : Math.min(0, start)) : Infinity
        const from = Math.max(0, start - 1)
        return text(0).slice(from, from + Math.max(0, length))
      }
      case 'index':
        return text(0).indexOf(text(1)) + 1
      case 'split': {
        const target = given[1]
        if (target?.type !== 'variable') return 0
        const pieces = this.#pieces(text(0), given[2] ? text(2) : this.#text('FS'), given[2]?.type === 'pattern')
        const array = this.#array(target.name)
        array.clear()
        spendOnItems(pieces.length)
        this.#heap.allocate(pieces.length * elementBytes)
        pieces.forEach((piece, index) => array.set(String(index + 1), { loose: piece }))
        return pieces.length
      }
      case 'sub':
      case 'gsub': {
        const target: Expression = given[2] ?? { type: 'field', index: { type: 'number', value: 0 } }
        const replacement = text(1)
        let count = 0
        const expand = ([found]: RegExpExecArray): string => {
          count++
          return replacement.replace(/\\&|&|\\\\/g, (mark) => (mark === '&' ? found : mark[1]!))
        }
        const subject = given[2] ? text(2) : this.#fields[0]!
        const result = this.#pattern(text(0)).replace(subject, expand, 1, name === 'sub' ? 1 : Infinity)
        if (result !== undefined) yield* this.#assign(target, result)
        return count
      }
      case 'gensub': {
        if (!this.#busybox) this.#context.notSimulated("the lack of gensub in Debian's awk", 'it works as in gawk')
        const subject = given[3] ? text(3) : this.#fields[0]!
        const nth = Math.max(1, number(2))
        const expand = (found: RegExpExecArray): string =>
          text(1).replace(/\\(\d)|\\?&/g, (mark, digit?: string) =>
            mark === '\\&' ? '&' : (found[Number(digit ?? 0)] ?? ''),
          )
        return this.#pattern(text(0)).replace(subject, expand, nth, /^[gG]/.test(text(2)) ? Infinity : nth) ?? subject
      }
      case 'match': {
        const found = this.#pattern(text(1)).exec(text(0))
        this.#globals.get('RSTART')!.value = found ? found.index + 1 : 0
        this.#globals.get('RLENGTH')!.value = found ? found[0].length : -1
        return found ? found.index + 1 : 0
      }
      case 'sprintf':
        return splitBytes(formatted(text(0), values.slice(1), this.#busybox))
      case 'tolower':
        return text(0).toLowerCase()
      case 'toupper':
        return text(0).toUpperCase()
      case 'int':
        return Math.trunc(number(0))
      case 'sqrt':
      case 'exp':
      case 'log':
      case 'sin':
      case 'cos':
        return Math[name](number(0))
      case 'atan2':
        return Math.atan2(number(0), number(1))
      case 'rand':
        return this.#seededRandom ? this.#seededRandom() : this.#context.random.float()
      case 'srand': {
        const before = this.#seed
        this.#seed = given.length > 0 ? number(0) : Math.floor(this.#context.clock.now() / 1000)
        let state = (this.#seed * 2_654_435_761) >>> 0 || 1
        this.#seededRandom = () => {
          state ^= state << 13
          state ^= state >>> 17
          state ^= state << 5
          return (state >>> 0) / 2 ** 32
        }
        return before
      }
      case 'system':
        return ((yield this.#shell(text(0), undefined, false)) as { readonly code: number }).code
      case 'close':
        return (yield this.#close(text(0))) as number
      case 'fflush':
        yield this.flush()
        yield this.#context.flushOutput()
        return 0
      case 'systime':
        return Math.floor(this.#context.clock.now() / 1000)
      case 'mktime': {
        const parts = text(0).split(' ').map(Number)
        return Math.floor(Date.UTC(parts[0]!, parts[1]! - 1, parts[2], parts[3], parts[4], parts[5]) / 1000)
      }
      case 'strftime':
        return formatDate(
          given[0] ? text(0) : '%a %b %e %H:%M:%S UTC %Y',
          given[1] ? number(1) * 1000 : this.#context.clock.now(),
        )
      default:
        return 0
    }
  }
}

function memoryReader(bytes: Uint8Array): { read(): Promise<Uint8Array | undefined> } {
  let left: Uint8Array | undefined = bytes
  return {
    read: () => {
      const all = left
      left = undefined
      return Promise.resolve(all && all.length > 0 ? all : undefined)
    },
  }
}
