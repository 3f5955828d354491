import { ExpressionParser } from './expressions.ts'
import type { Expression, Handler, Statement } from './syntax.ts'
import type { Token } from './tokens.ts'

const updates = new Set(['+=', '-=', '*=', '/=', '//=', '%=', '**=', '&=', '|=', '^=', '<<=', '>>=', '@='])

/** Parses a whole program. Throws PythonSyntaxError. */
export function parsePython(source: string): Statement[] {
  return new StatementParser(source).program()
}

class StatementParser extends ExpressionParser {
  program(): Statement[] {
    const statements: Statement[] = []
    while (this.next.type !== 'end') this.statement(statements)
    return statements
  }

  /** Parses one compound statement, or one line of simple statements separated by semicolons. */
  private statement(into: Statement[]): void {
    const compound = this.compound()
    if (compound) return void into.push(compound)
    do {
      if (this.next.type === 'newline') break
      into.push(this.small())
    } while (this.take(';'))
    if (this.next.type === 'end') return
    if (this.next.type !== 'newline') this.fail()
    this.at++
  }

  private block(): Statement[] {
    this.expect(':')
    const statements: Statement[] = []
    if (this.next.type !== 'newline') {
      this.statement(statements)
      return statements
    }
    this.at++
    if (!this.follows('indent')) this.fail('expected an indented block')
    this.at++
    while (!this.follows('dedent') && !this.follows('end')) this.statement(statements)
    if (this.follows('dedent')) this.at++
    return statements
  }

  private compound(): Statement | undefined {
    const { line, type, text } = this.next
    if (type === 'indent') this.fail('unexpected indent')
    if (type === 'operator' && text === '@') return this.decorated()
    if (type !== 'name') return undefined
    switch (text) {
      case 'if':
        return this.condition()
      case 'while': {
        this.at++
        const test = this.expression()
        return { type: 'while', test, body: this.block(), otherwise: this.optional('else'), line }
      }
      case 'for': {
        this.at++
        const target = this.targets()
        this.expect('in')
        const source = this.expressions()
        return { type: 'for', target, source, body: this.block(), otherwise: this.optional('else'), line }
      }
      case 'try':
        return this.attempt()
      case 'with':
        return this.within()
      case 'def':
      case 'class':
        return this.definition([])
      case 'async': {
        // Coroutines are modelled as generators that yield no values. Blocking calls already let other tasks run.
        this.at++
        const inner = this.compound() ?? this.fail()
        return inner.type === 'function' ? { ...inner, yields: true } : inner
      }
      default:
        return undefined
    }
  }

  private follows(type: Token['type']): boolean {
    return this.next.type === type
  }

  private optional(word: string): Statement[] {
    return this.take(word) ? this.block() : []
  }

  private condition(): Statement {
    const { line } = this.next
    this.at++
    const test = this.expression()
    const then = this.block()
    return { type: 'if', test, then, otherwise: this.is('elif') ? [this.condition()] : this.optional('else'), line }
  }

  private attempt(): Statement {
    const { line } = this.next
    this.at++
    const body = this.block()
    const handlers: Handler[] = []
    while (this.is('except')) {
      const { line: at } = this.next
      this.at++
      const kind = this.is(':') ? undefined : this.expression()
      handlers.push({ kind, name: this.take('as') ? this.name() : undefined, body: this.block(), line: at })
    }
    const otherwise = this.optional('else')
    const last = this.optional('finally')
    if (handlers.length === 0 && last.length === 0) this.fail("expected 'except' or 'finally' block")
    return { type: 'try', body, handlers, otherwise, last, line }
  }

  private within(): Statement {
    const { line } = this.next
    this.at++
    const items: { value: Expression; target: Expression | undefined }[] = []
    do items.push({ value: this.expression(), target: this.take('as') ? this.primary() : undefined })
    while (this.take(','))
    return { type: 'with', items, body: this.block(), line }
  }

  private decorated(): Statement {
    const decorators: Expression[] = []
    while (this.take('@')) {
      decorators.push(this.expression())
      if (this.next.type === 'newline') this.at++
    }
    return this.definition(decorators)
  }

  private definition(decorators: readonly Expression[]): Statement {
    const { line } = this.next
    if (this.is('async')) return { ...this.compound()!, decorators } as Statement
    if (this.take('class')) {
      const name = this.name()
      const bases = this.take('(') ? this.given() : []
      return { type: 'class', name, bases, body: this.block(), decorators, line }
    }
    this.expect('def')
    const name = this.name()
    this.expect('(')
    const parameters = this.parameters(')')
    if (this.take('->')) this.expression()
    const outer = this.yielded
    this.yielded = false
    const body = this.block()
    const yields = this.yielded
    this.yielded = outer
    return { type: 'function', name, parameters, body, decorators, yields, line }
  }

  private small(): Statement {
    const { line, text, type } = this.next
    const word = type === 'name' ? text : ''
    if (['pass', 'break', 'continue'].includes(word)) {
      this.at++
      return { type: word as 'pass', line }
    }
    if (word === 'return') {
      this.at++
      return { type: 'return', value: this.begins() ? this.expressions() : undefined, line }
    }
    if (word === 'raise') {
      this.at++
      const value = this.begins() ? this.expression() : undefined
      return { type: 'raise', value, cause: this.take('from') ? this.expression() : undefined, line }
    }
    if (word === 'global' || word === 'nonlocal') {
      this.at++
      const names = [this.name()]
      while (this.take(',')) names.push(this.name())
      return { type: word, names, line }
    }
    if (word === 'del') {
      this.at++
      const targets = this.expressions()
      return { type: 'delete', targets: targets.type === 'tuple' ? targets.items : [targets], line }
    }
    if (word === 'assert') {
      this.at++
      const test = this.expression()
      return { type: 'assert', test, message: this.take(',') ? this.expression() : undefined, line }
    }
    if (word === 'import') return this.importing(line)
    if (word === 'from') return this.importingFrom(line)
    return this.assignment(line)
  }

  private dotted(): string {
    let name = this.name()
    while (this.take('.')) name += `.${this.name()}`
    return name
  }

  private importing(line: number): Statement {
    this.at++
    const names: { module: string; as: string | undefined }[] = []
    do names.push({ module: this.dotted(), as: this.take('as') ? this.name() : undefined })
    while (this.take(','))
    return { type: 'import', names, line }
  }

  private importingFrom(line: number): Statement {
    this.at++
    let module = ''
    while (this.take('.')) module += '.'
    if (!this.is('import')) module += this.dotted()
    this.expect('import')
    if (this.take('*')) return { type: 'from', module, names: [{ name: '*', as: '*' }], line }
    const bracketed = this.take('(')
    const names: { name: string; as: string }[] = []
    do {
      if (bracketed && this.is(')')) break
      const name = this.name()
      names.push({ name, as: this.take('as') ? this.name() : name })
    } while (this.take(','))
    if (bracketed) this.expect(')')
    return { type: 'from', module, names, line }
  }

  private assignment(line: number): Statement {
    const first = this.expressions()
    if (this.next.type === 'operator' && updates.has(this.next.text)) {
      const operator = this.tokens[this.at++]!.text.slice(0, -1)
      return { type: 'update', target: this.assignable(first), operator, value: this.expressions(), line }
    }
    if (this.take(':')) {
      this.expression()
      return { type: 'annotate', target: first, value: this.take('=') ? this.expressions() : undefined, line }
    }
    const values = [first]
    while (this.take('=')) values.push(this.expressions())
    const value = values.pop()!
    return values.length === 0
      ? { type: 'expression', value, line }
      : { type: 'assign', targets: values.map((each) => this.assignable(each)), value, line }
  }

  private assignable(target: Expression): Expression {
    const good = (each: Expression): boolean =>
      ['name', 'attribute', 'index'].includes(each.type) ||
      (each.type === 'starred' && good(each.value)) ||
      ((each.type === 'tuple' || each.type === 'list') && each.items.every(good))
    if (!good(target))
      this.fail(
        `cannot assign to ${target.type === 'call' ? 'function call' : target.type === 'constant' ? 'literal' : 'expression'} here. Maybe you meant '==' instead of '='?`,
      )
    return target
  }
}
