/** Finds the mistakes in an editor's text. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { ManifestCalls, ManifestMistake, TextEdit } from '../../../../preload/contract/manifest-check.ts'
import { prose, withFullStop, type Prose } from '../../../text/marked-text.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { objectOf } from '../base/resource-objects.ts'
import { examine, objectsIn, type Document } from './document.ts'
import type { LayoutSearch } from './layout.ts'
import { documentsOf, manifestBytesMax, nameIn, namespaceOf, yamlSeparator } from './manifests.ts'
import { mistakesMax, type Mistake } from './mistake.ts'
import { limitedSearch, mistakesIn, syntaxMistake, type Examination } from './mistakes.ts'
import { RepairedDocument } from './repairs.ts'
import { invalidMistakes, type OnFault } from './validate.ts'

type Question = ManifestCalls['manifest.check']['argument']

/** Each round of repairs parses the document again, so a very long one gets fewer. */
const roundsFor = ({ lines }: Document): number => Math.max(2, Math.min(20, 40_000 / lines.length))

const worded = ({ from, to, type, level, text, fix }: Mistake): ManifestMistake => ({
  ...{ from, to, type, severity: level ? 'warning' : 'error', topic: 'syntax' },
  text: withFullStop(capitalized(text)),
  ...(fix && { fix }),
})

const inOriginal = (copy: RepairedDocument, mistake: ManifestMistake): ManifestMistake => ({
  ...mistake,
  ...copy.rangeBefore(mistake),
  fix: copy.fixBefore(mistake.fix),
})

/** Lists a document's mistakes, and returns whether it has found all. */
type Rules = (document: Document, isNew: NonNullable<Examination['isNew']>) => Generator<Mistake, boolean>

/**
 * Repairs each error in the copy and looks again. So one cause gives one mistake, and a mistake hides no other. A warning
 * is never repaired, because what follows from a repair is only certain in a text that is refused anyway.
 */
function* mistakesBehind(copy: RepairedDocument, rules: Rules): Generator<ManifestMistake, boolean> {
  const seen = new Set<Prose>()
  const isNew = (what: Prose, from: number): boolean => {
    const id = prose`${what} ${copy.rangeBefore({ from, to: from }).from}`
    return !seen.has(id) && Boolean(seen.add(id))
  }
  for (let round = 0; round < roundsFor(copy.original); round++) {
    const repairs: (readonly TextEdit[])[] = []
    const found = rules(copy.current, isNew)
    let next = found.next()
    for (; !next.done; next = found.next()) {
      const { text, from, level, fix, guess } = next.value
      if (!isNew(text, from)) continue
      yield inOriginal(copy, worded(next.value))
      const edits = fix?.edits ?? guess
      if (edits && !level) repairs.push(edits)
    }
    if (repairs.length === 0) return next.value
    copy.repair(repairs.flat())
  }
  return false
}

function* yamlMistakes(cluster: ClusterState, text: string): Generator<ManifestMistake> {
  const search = limitedSearch()
  for (const document of documentsOf(cluster, '-', text, yamlSeparator))
    yield* mistakesBehind(new RepairedDocument(document), function* (current) {
      // A value without a JSON form is valid YAML, and so is a version that go-yaml does not know.
      const { problem } = current.error ?? {}
      const mistake = problem !== undefined && !problem.includes('incompatible') && syntaxMistake(current, search)
      if (mistake) yield mistake
      return !mistake
    })
}

/** Finds the dash or indentation that leaves an object without a required field, which is marked at its parent's key. */
function layoutBehind(
  document: Document,
  invalid: readonly ManifestMistake[],
  search: LayoutSearch,
): Mistake | undefined {
  const { text, start } = document
  const missing = invalid.find(
    ({ type, severity, to }) => type === 'invalid' && severity === 'error' && text[to - start] === ':',
  )
  return missing && search(document, text.slice(0, missing.from - start).split('\n').length - 1)
}

/** Reads the stored copy of a custom resource that does not fit its schema. An update may keep the values that it has. */
function storedCopy({ snapshot }: ClusterState, object: Document, namespace: string): Document[] {
  const { resource, problems, kinds } = object
  if (!resource?.definition || problems.length === 0) return []
  const stored = objectOf(snapshot, resource, namespaceOf(object, namespace), String(nameIn(object)))
  return stored ? [examine(kinds, [JSON.stringify(stored)])] : []
}

function* manifestMistakes(cluster: ClusterState, question: Question, onFault?: OnFault): Generator<ManifestMistake> {
  const base = documentsOf(cluster, '-', question.base ?? '').flatMap(objectsIn)
  const search = limitedSearch()
  const sending = { namespace: question.namespace, base }
  const others: Document[] = []
  for (const document of documentsOf(cluster, '-', question.text)) {
    const copy = new RepairedDocument(document)
    const live = [...base, ...objectsIn(document).flatMap((object) => storedCopy(cluster, object, question.namespace))]
    const isRead = yield* mistakesBehind(copy, (current, isNew) =>
      mistakesIn(current, { cluster, search, base: live, isNew }),
    )
    for (const object of objectsIn(copy.current)) {
      const invalid = isRead ? invalidMistakes(cluster, object, sending, others, onFault) : []
      const layout = layoutBehind(copy.current, invalid, search)
      for (const each of layout ? [worded(layout)] : invalid) yield inOriginal(copy, each)
      others.push(object)
    }
  }
}

/** Keeps a range inside one line of the text, and gives an empty one the character beside it. */
function placed(text: string, mistake: ManifestMistake): ManifestMistake {
  const start = Math.min(mistake.from, text.length)
  const lineEnd = (text + '\n').indexOf('\n', start)
  const from = start === lineEnd && start > 0 && text[start - 1] !== '\n' ? start - 1 : start
  // A document's last line has a line break, even if the text has none.
  const edits = mistake.fix?.edits.map((edit) => ({ ...edit, to: Math.min(edit.to, text.length) }))
  const fix = mistake.fix && edits && { ...mistake.fix, edits }
  return { ...mistake, from, to: Math.min(Math.max(mistake.to, from + 1), lineEnd), fix }
}

/** `onFault` gets what a validation rule throws, and the other objects are still checked. Without it, the check throws. */
export function checkManifest(cluster: ClusterState, question: Question, onFault?: OnFault): ManifestMistake[] {
  const { text, base = '', syntaxOnly } = question
  if (Math.max(text.length, base.length) > manifestBytesMax) {
    const sentence = `This text is over ${manifestBytesMax / 1024} KiB, so it is not checked. Split it to have each part checked.`
    const to = text.slice(0, 80).search(/\n|$/)
    return [{ from: 0, to, type: 'syntax', severity: 'warning', topic: 'syntax', text: sentence }]
  }
  const found = new Map<number, ManifestMistake>()
  for (const each of syntaxOnly ? yamlMistakes(cluster, text) : manifestMistakes(cluster, question, onFault)) {
    const mistake = placed(text, each)
    const first = found.get(mistake.from)
    if (!first || (first.severity === 'warning' && mistake.severity === 'error')) found.set(mistake.from, mistake)
    if (found.size === mistakesMax) break
  }
  return [...found.values()].sort((a, b) => a.from - b.from)
}
