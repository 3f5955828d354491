/** The structure of a regular expression. Characters, classes and anchors stay source text for the native engine. */
export type PatternNode =
  | { readonly type: 'atom'; readonly source: string; readonly ignoreCase?: boolean }
  | { readonly type: 'sequence' | 'choice'; readonly items: readonly PatternNode[] }
  | { readonly type: 'group'; readonly index: number; readonly body: PatternNode }
  | { readonly type: 'look'; readonly behind: boolean; readonly negated: boolean; readonly body: PatternNode }
  | { readonly type: 'reference'; readonly group: string; readonly ignoreCase?: boolean }
  /** Perl's `(?>…)`, which is never backtracked into. */
  | { readonly type: 'atomic'; readonly body: PatternNode }
  /** Perl's `\K`, which moves the start of the match. */
  | { readonly type: 'keep' }
  | {
      readonly type: 'repeat'
      readonly min: number
      readonly max: number
      readonly lazy: boolean
      readonly body: PatternNode
    }

export interface PatternSyntax {
  readonly root: PatternNode
  readonly groups: number
  readonly names: ReadonlyMap<string, number>
  readonly hasReferences: boolean
}

const plainAtom = /\[(?:\\.|[^\]\\])*\]|\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|c[a-zA-Z]|0[0-7]{0,2}|.)|./sy
const unicodeAtom = /\\[pPu]\{[^}]*\}|[\u{10000}-\u{10ffff}]/uy

/** Parses source that `RegExp` has accepted. */
export function parsePattern(source: string, unicode: boolean): PatternSyntax {
  const names = new Map<string, number>()
  let at = 0
  let groups = 0
  let hasReferences = false
  const take = (token: RegExp): RegExpExecArray | null => {
    token.lastIndex = at
    const found = token.exec(source)
    if (found) at = token.lastIndex
    return found
  }
  const term = (): PatternNode => {
    const reference = take(/\\([1-9]\d*)|\\k<([^>]+)>/y)
    if (reference) {
      hasReferences = true
      return { type: 'reference', group: reference[1] ?? reference[2]! }
    }
    const open = take(/\((?:\?(:|<?[=!])|\?<([^>]+)>)?/y)
    if (!open) return { type: 'atom', source: ((unicode ? take(unicodeAtom) : null) ?? take(plainAtom)!)[0] }
    const [, kind, name] = open
    const index = kind === undefined ? ++groups : 0
    if (name !== undefined) names.set(name, index)
    const body = choice()
    at++
    if (kind === undefined) return { type: 'group', index, body }
    return kind === ':' ? body : { type: 'look', behind: kind.startsWith('<'), negated: kind.endsWith('!'), body }
  }
  const repeated = (): PatternNode => {
    const body = term()
    const found = take(/(?:([*+?])|\{(\d+)(?:,(\d*))?\})(\?)?/y)
    if (!found) return body
    const [, sign, from, to = from, lazy] = found
    const min = sign ? Number(sign === '+') : Number(from)
    const max = sign === '?' ? 1 : to ? Number(to) : Infinity
    return { type: 'repeat', min, max, lazy: lazy !== undefined, body }
  }
  const choice = (): PatternNode => {
    const branches: PatternNode[] = []
    do {
      const items: PatternNode[] = []
      while (at < source.length && source[at] !== '|' && source[at] !== ')') items.push(repeated())
      branches.push({ type: 'sequence', items })
    } while (take(/\|/y))
    return branches.length === 1 ? branches[0]! : { type: 'choice', items: branches }
  }
  const root = choice()
  return { root, groups, names, hasReferences }
}

/** An upper bound on the paths that backtracking tries from one position of a text. */
export function pathCount(node: PatternNode, length: number): number {
  switch (node.type) {
    case 'atom':
    case 'reference':
    case 'keep':
      return 1
    case 'sequence':
      return node.items.reduce((product, item) => product * pathCount(item, length), 1)
    case 'choice':
      return node.items.reduce((sum, item) => sum + pathCount(item, length), 0)
    case 'repeat': {
      const rounds = Math.min(node.max, node.min + length)
      return (rounds + 1) * pathCount(node.body, length) ** rounds
    }
    default:
      return pathCount(node.body, length)
  }
}
