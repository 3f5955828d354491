/** The Python syntax tree. */

interface Node {
  readonly line: number
}

export type Expression = Node &
  (
    | { readonly type: 'constant'; readonly value: null | boolean | bigint | number | string | Uint8Array }
    | { readonly type: 'name'; readonly name: string }
    /** An f-string: literal text, and expressions with their conversions and format specs. */
    | {
        readonly type: 'joined'
        readonly parts: readonly (
          | string
          | {
              readonly value: Expression
              readonly conversion: string
              readonly format: Expression | undefined
              readonly label: string
            }
        )[]
      }
    | { readonly type: 'list' | 'tuple' | 'set'; readonly items: readonly Expression[] }
    /** A pair without a key is `**value`. */
    | {
        readonly type: 'dict'
        readonly pairs: readonly { readonly key: Expression | undefined; readonly value: Expression }[]
      }
    | {
        readonly type: 'comprehension'
        readonly makes: 'list' | 'set' | 'dict' | 'generator'
        readonly value: Expression
        readonly key: Expression | undefined
        readonly clauses: readonly Clause[]
      }
    | { readonly type: 'unary'; readonly operator: string; readonly value: Expression }
    | { readonly type: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
    | {
        readonly type: 'compare'
        readonly first: Expression
        readonly rest: readonly { readonly operator: string; readonly value: Expression }[]
      }
    | { readonly type: 'logic'; readonly operator: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
    | { readonly type: 'choice'; readonly test: Expression; readonly then: Expression; readonly otherwise: Expression }
    | { readonly type: 'lambda'; readonly parameters: readonly Parameter[]; readonly body: Expression }
    | { readonly type: 'call'; readonly callee: Expression; readonly given: readonly Given[] }
    | { readonly type: 'attribute'; readonly object: Expression; readonly name: string }
    | { readonly type: 'index'; readonly object: Expression; readonly index: Expression }
    | {
        readonly type: 'slice'
        readonly from: Expression | undefined
        readonly to: Expression | undefined
        readonly step: Expression | undefined
      }
    | { readonly type: 'starred'; readonly value: Expression }
    | { readonly type: 'walrus'; readonly name: string; readonly value: Expression }
    | { readonly type: 'yield'; readonly value: Expression | undefined; readonly from: boolean }
  )

export interface Clause {
  readonly target: Expression
  readonly source: Expression
  readonly conditions: readonly Expression[]
}

/** A call argument: `value`, `name=value`, `*values` or `**values`. */
export interface Given {
  readonly name: string | undefined
  readonly spread: '' | '*' | '**'
  readonly value: Expression
}

export interface Parameter {
  readonly name: string
  readonly spread: '' | '*' | '**'
  readonly otherwise: Expression | undefined
  /** Whether the parameter is keyword-only. */
  readonly named: boolean
}

export type Statement = Node &
  (
    | { readonly type: 'expression'; readonly value: Expression }
    | { readonly type: 'assign'; readonly targets: readonly Expression[]; readonly value: Expression }
    | { readonly type: 'update'; readonly target: Expression; readonly operator: string; readonly value: Expression }
    | { readonly type: 'return'; readonly value: Expression | undefined }
    | { readonly type: 'raise'; readonly value: Expression | undefined; readonly cause: Expression | undefined }
    | { readonly type: 'pass' | 'break' | 'continue' }
    /** An annotated assignment, `name: type` with an optional value. Dataclasses use these as fields. */
    | { readonly type: 'annotate'; readonly target: Expression; readonly value: Expression | undefined }
    | {
        readonly type: 'if'
        readonly test: Expression
        readonly then: readonly Statement[]
        readonly otherwise: readonly Statement[]
      }
    | {
        readonly type: 'while'
        readonly test: Expression
        readonly body: readonly Statement[]
        readonly otherwise: readonly Statement[]
      }
    | {
        readonly type: 'for'
        readonly target: Expression
        readonly source: Expression
        readonly body: readonly Statement[]
        readonly otherwise: readonly Statement[]
      }
    | {
        readonly type: 'try'
        readonly body: readonly Statement[]
        readonly handlers: readonly Handler[]
        readonly otherwise: readonly Statement[]
        readonly last: readonly Statement[]
      }
    | {
        readonly type: 'with'
        readonly items: readonly { readonly value: Expression; readonly target: Expression | undefined }[]
        readonly body: readonly Statement[]
      }
    | {
        readonly type: 'function'
        readonly name: string
        readonly parameters: readonly Parameter[]
        readonly body: readonly Statement[]
        readonly decorators: readonly Expression[]
        readonly yields: boolean
      }
    | {
        readonly type: 'class'
        readonly name: string
        readonly bases: readonly Given[]
        readonly body: readonly Statement[]
        readonly decorators: readonly Expression[]
      }
    | {
        readonly type: 'import'
        readonly names: readonly { readonly module: string; readonly as: string | undefined }[]
      }
    | {
        readonly type: 'from'
        readonly module: string
        readonly names: readonly { readonly name: string; readonly as: string }[]
      }
    | { readonly type: 'global' | 'nonlocal'; readonly names: readonly string[] }
    | { readonly type: 'delete'; readonly targets: readonly Expression[] }
    | { readonly type: 'assert'; readonly test: Expression; readonly message: Expression | undefined }
  )

export interface Handler {
  readonly line: number
  readonly kind: Expression | undefined
  readonly name: string | undefined
  readonly body: readonly Statement[]
}
