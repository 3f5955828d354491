import { quote } from '../go-text.ts'
import { builtInFunctions, type TemplateFunction } from './functions.ts'
import {
  commandText,
  templateText,
  termText,
  type Control,
  type Node,
  type Pipe,
  type TemplateCall,
  type Term,
} from './nodes.ts'
import { parseTemplate } from './parse.ts'
import { absent, isMap, isTrue, methodsKey, sortedKeys, typeText, valueText } from './values.ts'

export interface TemplateOptions {
  readonly functions?: Readonly<Record<string, TemplateFunction>>
  /** Go's `missingkey` option. */
  readonly missingKey?: 'invalid' | 'zero' | 'error'
  /** Called for each action and loop iteration. It can throw to abort the execution. */
  readonly onStep?: () => void
}

interface Tree {
  /** The file that defined it, for error positions. */
  readonly file: string
  readonly text: string
  readonly nodes: readonly Node[]
}

/** A set of Go text/template templates that can call each other, executed over JSON values. */
export class GoTemplates {
  readonly #trees = new Map<string, Tree>()
  readonly #parent: GoTemplates | undefined
  readonly #options: TemplateOptions
  readonly #functions: Readonly<Record<string, TemplateFunction>>
  readonly #functionNames: ReadonlySet<string>

  /** Passing another set creates a copy of it. */
  constructor(from: TemplateOptions | GoTemplates = {}) {
    const parent = from instanceof GoTemplates ? from : undefined
    this.#parent = parent
    this.#options = parent ? parent.#options : (from as TemplateOptions)
    this.#functions = parent ? parent.#functions : { ...builtInFunctions, ...this.#options.functions }
    this.#functionNames = parent ? parent.#functionNames : new Set(Object.keys(this.#functions))
  }

  /** Adds a file's template and its `define` blocks. Throws an Error with the position of a syntax error. */
  parse(file: string, text: string): this {
    for (const [name, nodes] of parseTemplate(file, text, this.#functionNames)) {
      const isBlank = nodes.every((node) => node.type === 'text' && node.text.trim() === '')
      if (name === file || !isBlank || !this.#find(name)) this.#trees.set(name, { file, text, nodes })
    }
    return this
  }

  has(name: string): boolean {
    return this.#find(name) !== undefined
  }

  /** Streams output to `write`, so output before an error is kept. Throws an Error. */
  execute(name: string, data: unknown, write: (text: string) => void): void {
    const { missingKey = 'invalid', onStep } = this.#options
    new Run({ find: (other) => this.#find(other), functions: this.#functions, missingKey, onStep, write }).tree(
      name,
      data,
    )
  }

  #find(name: string): Tree | undefined {
    return this.#trees.get(name) ?? (this.#parent && this.#parent.#find(name))
  }
}

/** A single template. */
export class GoTemplate {
  readonly #name: string
  readonly #set: GoTemplates

  /** Throws an Error with the position of a syntax error. */
  constructor(
    name: string,
    text: string,
    {
      functions,
      missingIsError,
      onStep,
    }: Pick<TemplateOptions, 'functions' | 'onStep'> & { readonly missingIsError?: boolean } = {},
  ) {
    this.#name = name
    this.#set = new GoTemplates({ functions, onStep, missingKey: missingIsError ? 'error' : 'invalid' }).parse(
      name,
      text,
    )
  }

  execute(data: unknown, write: (text: string) => void): void {
    this.#set.execute(this.#name, data, write)
  }
}

interface Setting extends TemplateOptions {
  readonly find: (name: string) => Tree | undefined
  readonly functions: Readonly<Record<string, TemplateFunction>>
  readonly write: (text: string) => void
}

/** A value, and whether Go types it as `interface {}`, as it does for map and list elements. */
interface Seen {
  readonly value: unknown
  readonly boxed: boolean
}

/** A command: its first term names the function or method, and `last` is what was piped in. */
interface Call {
  readonly terms: readonly Term[]
  readonly dot: Seen
  readonly last: Seen | undefined
}

export interface WithMethods {
  readonly [methodsKey]?: ReadonlyMap<string, TemplateFunction>
}

const nothing: Seen = { value: absent, boxed: false }
const depthMax = 1000

class LoopExit extends Error {
  readonly how: 'break' | 'continue'
  constructor(how: 'break' | 'continue') {
    super(how)
    this.how = how
  }
}

class Run {
  readonly #setting: Setting
  #treeName = ''
  #variables: { name: string; value: Seen }[] = []
  #depth = 0

  constructor(setting: Setting) {
    this.#setting = setting
  }

  tree(name: string, data: unknown): void {
    const outer = { name: this.#treeName, variables: this.#variables }
    this.#treeName = name
    this.#variables = [{ name: '$', value: { value: data, boxed: false } }]
    this.#list(this.#setting.find(name)!.nodes, { value: data, boxed: false })
    this.#treeName = outer.name
    this.#variables = outer.variables
  }

  #fail(at: number, context: string, message: string): Error {
    const { file, text } = this.#setting.find(this.#treeName)!
    const before = text.slice(0, at)
    const line = before.split('\n').length
    const column = new TextEncoder().encode(before.slice(before.lastIndexOf('\n') + 1)).length
    return new Error(
      `template: ${file}:${line}:${column}: executing ${quote(this.#treeName)} at <${context}>: ${message}`,
    )
  }

  #failAt(term: Term, message: string): Error {
    return this.#fail(term.at, termText(term), message)
  }

  #list(nodes: readonly Node[], dot: Seen): void {
    for (const node of nodes) this.#node(node, dot)
  }

  #node(node: Node, dot: Seen): void {
    this.#setting.onStep?.()
    switch (node.type) {
      case 'text':
        this.#setting.write(node.text)
        return
      case 'action': {
        const { value } = this.#pipe(node.pipe, dot)
        const asString = (value as WithMethods | null | undefined)?.[methodsKey]?.get('String')
        if (node.pipe.variables.length === 0) this.#setting.write(valueText(asString ? asString.call() : value))
        return
      }
      case 'if':
      case 'with': {
        const mark = this.#variables.length
        const seen = this.#pipe(node.pipe, dot)
        if (isTrue(seen.value)) this.#list(node.body, node.type === 'with' ? seen : dot)
        else if (node.otherwise) this.#list(node.otherwise, dot)
        this.#variables.length = mark
        return
      }
      case 'range':
        this.#range(node, dot)
        return
      case 'template':
        this.#template(node, dot)
        return
      case 'break':
      case 'continue':
        throw new LoopExit(node.type)
    }
  }

  #template({ at, name, pipe }: TemplateCall, dot: Seen): void {
    if (!this.#setting.find(name)) throw this.#fail(at, templateText(name, pipe), `template ${quote(name)} not defined`)
    if (this.#depth >= depthMax)
      throw this.#fail(at, templateText(name, pipe), `exceeded maximum template depth (100000)`)
    const data = pipe ? this.#pipe(pipe, dot) : nothing
    this.#depth++
    this.tree(name, data.value)
    this.#depth--
  }

  #range({ pipe, body, otherwise }: Control, dot: Seen): void {
    const mark = this.#variables.length
    const { value } = this.#pipe({ ...pipe, variables: [] }, dot)
    const turn = (key: unknown, item: Seen): boolean => {
      this.#setting.onStep?.()
      const [first, second] = pipe.variables
      if (pipe.assigns) {
        if (first !== undefined) this.#assign(first, second === undefined ? item : { value: key, boxed: false })
        if (second !== undefined) this.#assign(second, item)
      } else {
        if (first !== undefined)
          this.#variables.push({ name: first, value: second === undefined ? item : { value: key, boxed: false } })
        if (second !== undefined) this.#variables.push({ name: second, value: item })
      }
      const inside = this.#variables.length
      try {
        this.#list(body, item)
        return true
      } catch (error) {
        if (!(error instanceof LoopExit)) throw error
        return error.how === 'continue'
      } finally {
        this.#variables.length = Math.min(inside, mark)
      }
    }
    if (typeof value === 'bigint' && value > 0n) {
      for (let index = 0n; index < value && turn(index, { value: index, boxed: false });) index++
      return
    }
    const items = this.#items(value, pipe)
    if (items.length === 0) {
      if (otherwise) this.#list(otherwise, dot)
    } else for (const [key, item] of items) if (!turn(key, item)) break
    this.#variables.length = mark
  }

  #items(value: unknown, pipe: Pipe): readonly (readonly [unknown, Seen])[] {
    if (value === absent || value === null || value === undefined) return []
    if (Array.isArray(value))
      return value.map((item, index) => [BigInt(index), { value: item as unknown, boxed: true }] as const)
    if (isMap(value)) return sortedKeys(value).map((key) => [key, { value: value[key], boxed: true }] as const)
    if (typeof value === 'bigint') return []
    throw this.#failAt(lastTerm(pipe), `range can't iterate over ${valueText(value)}`)
  }

  #assign(name: string, value: Seen): void {
    const found = this.#variables.findLast((variable) => variable.name === name)
    if (found) found.value = value
  }

  #pipe(pipe: Pipe, dot: Seen): Seen {
    let seen: Seen | undefined
    for (const command of pipe.commands) {
      const result = this.#command(command, dot, seen)
      // Go unwraps the interface here: a pipeline's result has its concrete type, and nil becomes "no value".
      seen = result.boxed
        ? { value: result.value === null || result.value === undefined ? absent : result.value, boxed: false }
        : result
    }
    const value = seen ?? nothing
    for (const name of pipe.variables) {
      if (pipe.assigns) this.#assign(name, value)
      else this.#variables.push({ name, value })
    }
    return value
  }

  #command(terms: readonly Term[], dot: Seen, last: Seen | undefined): Seen {
    const first = terms[0]!
    const hasArguments = terms.length > 1 || last !== undefined
    const call = { terms, dot, last }
    switch (first.type) {
      case 'field':
        return this.#fields(first, first.names, dot, call)
      case 'chain':
        return this.#fields(first, first.names, this.#chained(first, dot), call)
      case 'variable':
        if (first.names.length === 1) {
          if (hasArguments) throw this.#failAt(first, `can't give argument to non-function ${termText(first)}`)
          return this.#variable(first.names[0]!)
        }
        return this.#fields(first, first.names.slice(1), this.#variable(first.names[0]!), call)
      case 'function':
        return this.#call(first.name, this.#setting.functions[first.name]!, call)
      default:
        if (hasArguments) throw this.#failAt(first, `can't give argument to non-function ${termText(first)}`)
        if (first.type === 'nil') throw this.#failAt(first, 'nil is not a command')
        return this.#term(first, dot)
    }
  }

  #chained(term: Extract<Term, { type: 'chain' }>, dot: Seen): Seen {
    if (term.of.type === 'nil') throw this.#failAt(term, `indirection through explicit nil in ${termText(term)}`)
    return this.#term(term.of, dot)
  }

  #term(term: Term, dot: Seen): Seen {
    switch (term.type) {
      case 'dot':
        return dot
      case 'nil':
        return { value: null, boxed: false }
      case 'bool':
      case 'number':
      case 'string':
        return { value: term.value, boxed: false }
      case 'pipe':
        return this.#pipe(term, dot)
      default:
        return this.#command([term], dot, undefined)
    }
  }

  #variable(name: string): Seen {
    return this.#variables.findLast((variable) => variable.name === name)?.value ?? nothing
  }

  #fields(term: Term, names: readonly string[], start: Seen, call: Call): Seen {
    const hasArguments = call.terms.length > 1 || call.last !== undefined
    return names.reduce((seen, name, index) => {
      const isLast = index === names.length - 1
      const method = (seen.value as WithMethods | null | undefined)?.[methodsKey]?.get(name)
      if (method) return this.#call(name, method, isLast ? call : { terms: [term], dot: call.dot, last: undefined })
      return this.#field(term, name, seen, hasArguments && isLast)
    }, start)
  }

  #field(term: Term, name: string, { value, boxed }: Seen, hasArguments: boolean): Seen {
    if (value === absent) {
      if (this.#setting.missingKey === 'error') throw this.#failAt(term, `nil data; no entry for key ${quote(name)}`)
      return nothing
    }
    const type = boxed ? 'interface {}' : typeText(value)
    if (value === null || value === undefined)
      throw this.#failAt(term, `nil pointer evaluating ${boxed ? 'interface {}' : type}.${name}`)
    if (!isMap(value)) throw this.#failAt(term, `can't evaluate field ${name} in type ${type}`)
    if (hasArguments) throw this.#failAt(term, `${name} is not a method but has arguments`)
    if (Object.hasOwn(value, name)) return { value: value[name], boxed: true }
    if (this.#setting.missingKey === 'error') throw this.#failAt(term, `map has no entry for key ${quote(name)}`)
    return this.#setting.missingKey === 'zero' ? { value: null, boxed: true } : nothing
  }

  #call(name: string, { least, most, texts = [], call }: TemplateFunction, { terms: all, dot, last }: Call): Seen {
    const [term, terms] = [all[0]!, all.slice(1)]
    const count = terms.length + (last === undefined ? 0 : 1)
    if (count < least && most === Infinity)
      throw this.#failAt(term, `wrong number of args for ${name}: want at least ${least} got ${count}`)
    if (count < least || count > most)
      throw this.#failAt(term, `wrong number of args for ${name}: want ${least} got ${count}`)
    const values: unknown[] = []
    for (const [place, argument] of terms.entries()) {
      const value = texts.includes(place) ? this.#text(argument, dot) : this.#argument(argument, dot)
      if ((name === 'and' && !isTrue(value)) || (name === 'or' && isTrue(value))) return { value, boxed: false }
      values.push(value)
    }
    if (last !== undefined) values.push(texts.includes(terms.length) ? this.#textValue(last, term) : last.value)
    let result: unknown
    try {
      result = call(...values)
    } catch (error) {
      throw this.#fail(term.at, commandText(all), `error calling ${name}: ${(error as Error).message}`)
    }
    return { value: result ?? null, boxed: name === 'index' || result === null || result === undefined }
  }

  #argument(term: Term, dot: Seen): unknown {
    const { value } = this.#term(term, dot)
    return value === absent && term.type !== 'nil' ? null : value
  }

  /** An argument that Go declares as string. */
  #text(term: Term, dot: Seen): string {
    if (term.type === 'string') return term.value
    if (term.type === 'bool' || term.type === 'number')
      throw this.#failAt(term, `expected string; found ${termText(term)}`)
    if (term.type === 'nil') throw this.#failAt(term, 'cannot assign nil to string')
    return this.#textValue(this.#term(term, dot), term)
  }

  #textValue({ value, boxed }: Seen, term: Term): string {
    if (typeof value === 'string') return value
    if (value === absent) throw this.#failAt(term, 'invalid value; expected string')
    throw this.#failAt(
      term,
      `wrong type for value; expected string; got ${boxed && value === null ? 'interface {}' : typeText(value)}`,
    )
  }
}

/** The last evaluated term, which errors about a pipeline's result point to. */
function lastTerm(pipe: Pipe): Term {
  const [first] = pipe.commands.at(-1)!
  return first!.type === 'pipe' ? lastTerm(first) : first!
}
