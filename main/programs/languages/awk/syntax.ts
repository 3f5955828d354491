/** The syntax tree of an awk program. */

export type Expression =
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'string'; readonly value: string }
  | { readonly type: 'pattern'; readonly source: string }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'element'; readonly name: string; readonly index: readonly Expression[] }
  | { readonly type: 'field'; readonly index: Expression }
  | { readonly type: 'unary'; readonly operator: string; readonly operand: Expression }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly type: 'assign'; readonly operator: string; readonly target: Expression; readonly value: Expression }
  | { readonly type: 'step'; readonly by: 1 | -1; readonly prefix: boolean; readonly target: Expression }
  | { readonly type: 'choice'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly type: 'call'; readonly name: string; readonly given: readonly Expression[] }
  | { readonly type: 'in'; readonly index: readonly Expression[]; readonly array: string }
  /** A call of a user-defined function. */
  | { readonly type: 'apply'; readonly name: string; readonly given: readonly Expression[] }
  /** Reads a record from the main input, a file (`<`) or a command's output (`|`). */
  | {
      readonly type: 'getline'
      readonly from: '' | '<' | '|'
      readonly source: Expression | undefined
      readonly target: Expression | undefined
    }

export type Statement =
  | { readonly type: 'expression'; readonly expression: Expression }
  | {
      readonly type: 'print'
      readonly given: readonly Expression[]
      readonly formatted: boolean
      readonly way: '' | '>' | '>>' | '|'
      readonly to: Expression | undefined
    }
  | { readonly type: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | { readonly type: 'while'; readonly test: Expression; readonly body: Statement; readonly after: boolean }
  | {
      readonly type: 'for'
      readonly start: Statement | undefined
      readonly test: Expression | undefined
      readonly step: Statement | undefined
      readonly body: Statement
    }
  | { readonly type: 'each'; readonly name: string; readonly array: string; readonly body: Statement }
  | { readonly type: 'block'; readonly body: readonly Statement[] }
  | { readonly type: 'next' | 'nextfile' | 'break' | 'continue' }
  | { readonly type: 'return'; readonly value: Expression | undefined }
  | { readonly type: 'exit'; readonly code: Expression | undefined }
  | { readonly type: 'delete'; readonly name: string; readonly index: readonly Expression[] | undefined }

export interface Rule {
  readonly when: 'begin' | 'end' | 'line'
  readonly from: Expression | undefined
  readonly to: Expression | undefined
  readonly body: Statement | undefined
}

export interface AwkFunction {
  readonly parameters: readonly string[]
  readonly body: Statement
}

export interface AwkProgram {
  readonly rules: readonly Rule[]
  readonly functions: ReadonlyMap<string, AwkFunction>
  /** The source of every regular expression literal. */
  readonly patterns: readonly string[]
}
