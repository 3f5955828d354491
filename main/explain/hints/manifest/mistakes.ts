/** The rules for a document, in their order. The terminal's hint is the first mistake, and the editor shows them all. */
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { pathsTo } from '../base/shape.ts'
import { noBreakSpaces, typographicQuotes } from './characters.ts'
import {
  entryNear,
  isCollection,
  objectsIn,
  tooManyAliases,
  valueOf,
  type Document,
  type SchemaViolation,
} from './document.ts'
import { homesOf, missingDash, misspelling, schemaProblem, unspacedKeys } from './fields.ts'
import { strayed, typeProblem } from './kinds.ts'
import { layoutMistake, type LayoutSearch } from './layout.ts'
import type { Mistake } from './mistake.ts'
import { indentOf, isContent } from './outline.ts'
import { keyRange, lineRange, lineStart, rangeOf } from './ranges.ts'
import { notYaml, overlongQuotes } from './syntax.ts'

export interface Examination {
  readonly cluster: ClusterState
  readonly search: LayoutSearch
  /** The live objects, as an edit began with them or as they are stored. */
  readonly base?: readonly Document[]
  /** Returns false for a problem that has been explained before. */
  isNew?(type: string, offset: number): boolean
}

/** Finds what kubectl's reader takes for a separator, but cannot split at. */
function badSeparator(document: Document): Mistake | undefined {
  const [first = ''] = document.lines
  if (!first.startsWith('---')) return undefined
  const range = lineRange(document, 0)
  const text = 'a line that separates two objects must be only `---`. Remove the rest, or move it to the next line'
  const fix = /^-+\s*$/.test(first) ? { title: 'Change to `---`', edits: [{ ...range, insert: '---' }] } : undefined
  return { type: 'syntax', line: 0, ...range, text, fix }
}

/** Recognizes a file that holds what kubectl prints without an output format. */
function printedInstead(document: Document): Mistake | undefined {
  const [first = ''] = document.lines
  const isMessage = /^[\w.]+\/\S+ [a-z]+(?: \((?:server )?dry run\))?$/.test(first)
  const isTable = /^NAME(?:SPACE)? {2}/.test(first)
  if (!isMessage && !isTable) return undefined
  const text = `this is a ${isMessage ? 'message' : 'table'} from kubectl, not a manifest. Add \`-o yaml\` to the command that wrote it`
  return { type: 'syntax', line: 0, ...lineRange(document, 0), text }
}

function unnamed(object: Document): Mistake | undefined {
  const hasName = object.entries.some(
    ({ path, node }) => /^metadata\.(?:name|generateName)$/.test(path) && node.text !== '',
  )
  if (hasName || !object.resource?.verbs.includes('get')) return undefined
  const line = entryNear(object, 'metadata.name')?.line ?? object.entries[0]?.line ?? 0
  const text = 'this object has no name. Add `metadata.name`'
  return { type: 'invalid', line, ...rangeOf(object, 'metadata.name'), text }
}

function secondObject(object: Document): Mistake | undefined {
  const repeated = object.problems.filter(({ type, path }) => type === 'repeated' && /^(?:apiVersion|kind)$/.test(path))
  const [second] = repeated
  if (!second || repeated.length < 2) return undefined
  const range = keyRange(object, second)
  const from = lineStart(object, second.line)
  const fix = range.from === from ? { title: 'Add `---`', edits: [{ from, to: from, insert: '---\n' }] } : undefined
  const text = 'a second object starts here. Put a line with `---` above it'
  // kubectl accepts the two as one object, if the first has no field that the second lacks.
  const isRefused = object.problems.some((problem) => !mayBeAccepted(object, problem))
  return { type: 'syntax', line: second.line, ...range, text, fix, level: isRefused ? undefined : 'warning' }
}

function mayBeAccepted(object: Document, problem: SchemaViolation, base: readonly Document[] = []): boolean {
  const { type, key, path, node } = problem
  if (type === 'repeated') return true
  // `kubectl apply` drops nulls, and a patch may have directives such as `$patch`.
  if (type === 'unknown-field') return (!isCollection(node) && valueOf(node) === null) || key.startsWith('$')
  // `kubectl apply` writes these two itself.
  if (/^metadata\.(?:annotations|resourceVersion)$/.test(path)) return true
  // kubectl takes `false` and 0 for no namespace.
  if (path === 'metadata.namespace' && !valueOf(node)) return true
  const { builtIn, subresources = [] } = object.resource ?? {}
  if (builtIn || /^metadata\b/.test(path)) return false
  // The API server drops a custom resource's status before it validates, and tolerates what an update leaves unchanged.
  if (/^status\b/.test(path) && subresources.includes('status')) return true
  return base.some(({ entries }) =>
    entries.some((entry) => entry.path === path && jsonEqual(valueOf(entry.node), valueOf(node))),
  )
}

/** Looks for the layout that hides an object's `apiVersion` or `kind`. */
function hiddenType(document: Document, object: Document, search: LayoutSearch): Mistake | undefined {
  const { entries, value } = object
  const [missing, ...more] = ['apiVersion', 'kind'].filter((key) => !value[key])
  const nested = more[0]
    ? entries.find(({ key, parent }) => key === missing && parent)
    : missing && strayed(object, missing)
  if (nested) return search(document, nested.line)
  const first = document.lines.findIndex(isContent)
  const isCut = indentOf(document.lines[first] ?? '') > 0 && !document.items
  return entries.length === 0 || isCut ? search(document, first) : undefined
}

/** Explains a problem that no change of layout could have caused. */
function ownMistake(object: Document, problem: SchemaViolation): Mistake | undefined {
  if (problem.type === 'repeated') return schemaProblem(object, problem)
  if (problem.type === 'wrong-type') {
    const { wanted, node, key } = problem
    const isOwn = wanted.is === 'scalar' && (!isCollection(node) || key === 'matchLabels' || key === '')
    return isOwn ? schemaProblem(object, problem) : undefined
  }
  const { absent, fields } = problem.within
  if (absent?.includes(problem.key) || fields.has(problem.key)) return schemaProblem(object, problem)
  const typo = /^\w/.test(problem.key) ? misspelling(object, problem) : undefined
  const isFieldElsewhere = typo && object.resource && pathsTo(object.resource.shape(), problem.key).length > 0
  return isFieldElsewhere ? undefined : typo
}

/** Returns whether it has stopped at a mistake in layout, which may be the cause of the later problems. */
function* schemaMistakes(document: Document, object: Document, examination: Examination): Generator<Mistake, boolean> {
  const { search, base } = examination
  /** Fields that belong under the same other parent lack one line above them, which is one mistake. */
  const moves = new Set<string>()
  /** The list items that hold the next one too. */
  const joined = new Set<string>()
  for (const problem of object.problems) {
    if (examination.isNew?.(problem.type, keyRange(object, problem).from) === false) continue
    const graded = (mistake: Mistake): Mistake =>
      mistake.level || !mayBeAccepted(object, problem, base) ? mistake : { ...mistake, level: 'warning' }
    const dash = missingDash(object, problem)
    if (dash) joined.add(problem.parent)
    else if (problem.type === 'repeated' && joined.has(problem.parent)) continue
    const own = dash ?? ownMistake(object, problem)
    if (own) {
      yield graded(own)
      continue
    }
    const home = problem.type === 'unknown-field' ? homesOf(object, problem)?.[0] : undefined
    const move = home && `${problem.parent} ${home.slice(0, -problem.key.length)}`
    if (move && moves.has(move)) continue
    const layout = search(document, problem.line)
    if (layout && !object.problems.every((each) => mayBeAccepted(object, each, base))) {
      yield layout
      return true
    }
    const single = layout ?? misspelling(object, problem)
    const mistake = graded(single ?? schemaProblem(object, problem))
    if (move && !mistake.level && !single?.fix) moves.add(move)
    yield mistake
  }
  return false
}

/** Finds why a document is not YAML. */
export function syntaxMistake(document: Document, search: LayoutSearch): Mistake | undefined {
  if (document.errorLine === undefined) return undefined
  if (document.error?.problem === tooManyAliases) {
    const line = document.errorLine
    const text = 'the aliases in this document repeat too much for it to be checked. Nest fewer of them'
    return { type: 'syntax', line, ...lineRange(document, line), text, level: 'warning' }
  }
  const copied = [typographicQuotes(document), noBreakSpaces(document)].find((each) => each && !each.level)
  return copied ?? notYaml(document, document.errorLine, search)
}

/**
 * Finds a document's mistakes, up to the first that may be the cause of others. Returns whether it has found them all, so
 * that the objects are worth validating.
 */
export function* mistakesIn(document: Document, examination: Examination): Generator<Mistake, boolean> {
  const { cluster, search } = examination
  const unread = badSeparator(document) ?? printedInstead(document) ?? syntaxMistake(document, search)
  if (unread) {
    yield unread
    return false
  }
  for (const copied of [typographicQuotes(document), noBreakSpaces(document)]) {
    if (copied) yield copied
    if (copied && !copied.level) return false
  }
  yield* overlongQuotes(document)
  for (const object of objectsIn(document)) {
    const cause = object.resource ? secondObject(object) : hiddenType(document, object, search)
    if (cause) yield cause
    if (cause || (object.resource && (yield* schemaMistakes(document, object, examination)))) return false
    const isFit = object.problems.every((problem) => mayBeAccepted(object, problem))
    const last = object.resource ? isFit && unnamed(object) : typeProblem(cluster, object)
    if (object.resource) yield* unspacedKeys(object)
    if (last) yield last
  }
  return true
}

/** Finds what keeps a document from being read as its kind. */
export function unreadable(cluster: ClusterState, document: Document): Mistake | undefined {
  let warning: Mistake | undefined
  for (const mistake of mistakesIn(document, { cluster, search: limitedSearch() })) {
    if (!mistake.level) return mistake
    if (mistake.level === 'warning') warning ??= mistake
  }
  return warning
}

const searchesMax = 10
/** A search also parses the whole document several times, so that of a longer one counts as more than one. */
const linesPerSearch = 2_000

/** A search parses hundreds of excerpts, so one text gets only a few. Later mistakes get a less exact sentence. */
export function limitedSearch(): LayoutSearch {
  let left = searchesMax
  return (document, near) => {
    if (left <= 0) return undefined
    left -= Math.max(1, document.lines.length / linesPerSearch)
    return layoutMistake(document, near)
  }
}
