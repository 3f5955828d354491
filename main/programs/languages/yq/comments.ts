import type { YamlNode } from './node.ts'

export interface Comment {
  readonly offset: number
  readonly text: string
}

interface Entry {
  readonly offset: number
  readonly column: number
  /** The offset at which the enclosing flow collection ends. Infinity in a block collection. */
  readonly until: number
  readonly node: YamlNode
}

/** The source positions of a document's nodes. Both lists are in source order. */
export interface Layout {
  readonly source: string
  /** Map keys and sequence items, which can have head and foot comments. */
  readonly entries: Entry[]
  /** The nodes that can have a line comment, with their offsets. */
  readonly lineEnds: { readonly offset: number; readonly node: YamlNode }[]
}

interface Block {
  readonly offset: number
  readonly column: number
  readonly blankBefore: boolean
  text: string
  end: number
}

const joined = (first: string, second: string): string => (first === '' ? second : `${first}\n${second}`)

/** Attaches each comment to a node by go-yaml's rules. The comment then moves or is deleted with that node. */
export function attachComments(root: YamlNode, layout: Layout, comments: readonly Comment[]): void {
  const { source, entries } = layout
  const open: Entry[] = []
  let next = 0
  for (const block of ownLineBlocks(layout, comments)) {
    while (open.length > 0 && open.at(-1)!.until <= block.offset) open.pop()
    for (; next < entries.length && entries[next]!.offset < block.offset; next++) {
      if (entries[next]!.until <= block.offset) continue
      while (open.length > 0 && open.at(-1)!.column > entries[next]!.column) open.pop()
      if (open.at(-1)?.column === entries[next]!.column && entries[next]!.node.isKey) open.pop()
      open.push(entries[next]!)
    }
    const following = entries[next]
    const previous = open.at(-1)
    const blankAfter = matchesAt(/\n[ \t]*\n/y, source, block.end)
    const opensValue = following && previous && following.node.parent?.items[0] === valueOf(following.node)
    // The comment is indented less than the next entry, as when a line is commented out at the left margin.
    const isOutdented =
      following &&
      previous &&
      block.column < following.column &&
      following.column < previous.column &&
      !block.blankBefore
    const isFoot =
      previous &&
      !opensValue &&
      (following
        ? (blankAfter && !block.blankBefore) || isOutdented || isDeeper(block, following, previous)
        : !block.blankBefore)
    const owner = isFoot ? footOwner(open, isOutdented ? Infinity : block.column) : undefined
    if (owner) owner.footComment = joined(owner.footComment, block.text)
    else if (following)
      following.node.headComment = joined(following.node.headComment, block.text + (blankAfter ? '\n' : ''))
    else if (previous || block.offset > (layout.lineEnds[0]?.offset ?? Infinity))
      root.footComment = joined(root.footComment, (root.footComment && block.blankBefore ? '\n' : '') + block.text)
    else root.headComment = joined(root.headComment, block.text)
  }
}

const valueOf = (node: YamlNode): YamlNode | undefined =>
  node.isKey ? (node.parent?.items[0]?.key === node ? node.parent.items[0] : undefined) : node

/** Whether the comment's indentation matches the collection that ends here rather than the next entry. */
const isDeeper = (block: Block, following: Entry, previous: Entry): boolean =>
  following.column < previous.column && block.column > following.column

/**
 * Finds the node that gets a foot comment. For a collection inside a sequence, that is its last key or the sequence's
 * key, never the collection itself.
 */
function footOwner(open: readonly Entry[], column: number): YamlNode | undefined {
  const owners = open.filter(({ node }) => node.isKey || node.items.length === 0 || node.style === 'flow')
  return (owners.findLast((entry) => entry.column <= column) ?? owners[0])?.node
}

function matchesAt(pattern: RegExp, source: string, offset: number): boolean {
  pattern.lastIndex = offset
  return pattern.test(source)
}

/** Attaches end-of-line comments to their nodes, and groups the remaining comments into blocks of adjacent lines. */
function ownLineBlocks({ source, lineEnds }: Layout, comments: readonly Comment[]): Block[] {
  const blocks: Block[] = []
  let passed = 0
  for (const { offset, text } of comments) {
    const lineStart = source.lastIndexOf('\n', offset) + 1
    while (passed < lineEnds.length && lineEnds[passed]!.offset <= offset) passed++
    const before = lineEnds[passed - 1]
    if (before && before.offset >= lineStart && source.slice(lineStart, offset).trim() !== '') {
      before.node.lineComment = text
      continue
    }
    const column = offset - lineStart
    const last = blocks.at(-1)
    if (last && last.end + 1 === lineStart && column >= last.column) {
      last.text += `\n${text}`
      last.end = offset + text.length
      continue
    }
    const lineBefore = source.slice(source.lastIndexOf('\n', lineStart - 2) + 1, lineStart)
    blocks.push({ offset, column, text, end: offset + text.length, blankBefore: lineBefore.trim() === '' })
  }
  return blocks
}
