import type { Text } from '@codemirror/state'

export interface CursorContext {
  readonly apiVersion: string
  readonly kind: string
  /** The key path to the mapping that contains the cursor. List items add no segment. */
  readonly parents: readonly string[]
  /** The key on the cursor's line. */
  readonly key: string | undefined
  readonly siblings: readonly string[]
  /** The column at which the mapping's keys start. */
  readonly column: number
}

interface Line {
  readonly column: number
  readonly startsItem: boolean
  readonly key: string | undefined
  readonly value: string
}

function parseLine(text: string): Line {
  const [, lead = '', key, value = ''] = /^( *(?:- +)*)(?:["']?([^\s:"'#]+)["']?:(?: +|$)["']?([\w./-]*))?/.exec(text)!
  return { column: lead.length, startsItem: lead.includes('-'), key, value }
}

/** Uses indentation instead of a parser, because a document with a half-typed key does not parse. */
export function cursorContext(doc: Text, position: number): CursorContext {
  const at = doc.lineAt(position)
  const here = parseLine(at.text.trim() ? at.text : at.text.slice(0, position - at.from))
  const scan = (step: number): Line[] => {
    const lines: Line[] = []
    for (let number = at.number + step; number >= 1 && number <= doc.lines; number += step) {
      const { text } = doc.line(number)
      if (text.startsWith('---')) break
      if (!/^\s*(#|$)/.test(text)) lines.push(parseLine(text))
    }
    return lines
  }
  const [above, below] = [scan(-1), scan(1)]

  const parents: string[] = []
  let column = here.column
  for (const line of above) {
    if (line.column >= column || !line.key) continue
    parents.unshift(line.key)
    column = line.column
  }

  const siblings: string[] = []
  for (const line of here.startsItem ? [] : above) {
    if (line.column < here.column) break
    if (line.column > here.column) continue
    if (line.key) siblings.push(line.key)
    if (line.startsItem) break
  }
  for (const line of below) {
    if (line.column < here.column || (line.column === here.column && line.startsItem)) break
    if (line.column === here.column && line.key) siblings.push(line.key)
  }

  const topLevel = [here, ...above, ...below].filter((line) => line.column === 0)
  const top = (key: string): string => topLevel.find((line) => line.key === key)?.value ?? ''
  return { apiVersion: top('apiVersion'), kind: top('kind'), parents, key: here.key, siblings, column: here.column }
}
