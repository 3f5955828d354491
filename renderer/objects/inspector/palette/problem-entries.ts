import { EyeOff, Stethoscope } from '@lucide/vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { findingId, fixOf } from '../../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { describeFailures, isFailedRead } from '../../../shared/api/watched-lists.ts'
import { isAvailable } from '../../../shared/bridge/availability.ts'
import type { FoundEntry, PaletteEntry } from '../../../shared/design/palette-entry.ts'
import { phrased } from '../../../shared/search/phrasings.ts'
import { bestFirst, type Search, type SearchDocument } from '../../../../main/explain/search/search.ts'
import { isKindTerm, termsOf } from '../../../../main/explain/search/terms.ts'
import { nameTerm } from '../../../../main/explain/search/wish.ts'
import { unmarked } from '../../../../main/text/marked-text.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { questionsFor } from '../../answers/answers.ts'
import { useChangeSearches } from '../../diagnosis/change-searches.ts'
import { useFixTrials } from '../../diagnosis/fix-trials.ts'
import { useProblems, type Check } from '../../diagnosis/use-problems.ts'
import type { Topic } from './object-entries.ts'
import type { ObjectIndex } from './object-index.ts'
import { idOf, namedTerms, pairOf, placeOf, subjectsOf, subjectTerms, titleOf } from './subject.ts'
import { symptoms } from './symptoms.ts'

const problemsMax = 3
/** Problems lists the gravest first, and a wish without a name is not compared with the rest. */
const comparedMax = 50
const checking = 'Checking the cluster…'

/** A finding, with its origin and the other objects that it concerns. */
interface Case {
  readonly finding: Finding
  readonly objects: readonly ApiObject[]
}

/** The present problems: those of the objects and namespaces that the wish names, if it names any. */
function casesFor({ wish: { names } }: Search, index: ObjectIndex): Case[] {
  const { check } = useProblems()
  const all = [
    ...(check?.others ?? []).map((finding) => ({ finding, objects: [] })),
    ...(check?.problems ?? []).map(({ diagnosis, affected, culprit }) => ({
      finding: diagnosis,
      objects: [diagnosis.origin, ...affected, ...(culprit ? [culprit] : [])],
    })),
  ]
  if (names.length === 0) return all.slice(0, comparedMax)
  const named = new Set(names.flatMap(index.named).map(idOf))
  const isNamed = (object: ApiObject): boolean =>
    named.has(idOf(object)) || names.includes(object.metadata.namespace ?? '')
  return all.filter(({ objects }) => objects.some(isNamed)).slice(0, comparedMax)
}

function statesOf(object: ApiObject): string[] {
  const { containerStatuses = [], initContainerStatuses = [] } = (object.kind === 'Pod' && (object as Pod).status) || {}
  return [...initContainerStatuses, ...containerStatuses].flatMap(({ state, lastState }) =>
    [state?.waiting, state?.terminated, lastState?.terminated].flatMap((each) => each?.reason ?? []),
  )
}

function shows({ finding, objects: [origin] }: Case, symptom: RegExp): boolean {
  const states = [`${origin?.kind === 'Node' ? 'Node ' : ''}${finding.reason}`, ...(origin ? statesOf(origin) : [])]
  return states.some((state) => symptom.test(state))
}

/** Opens the answer that the wish asks for, if the object's state raises it, or else the object with its diagnosis. */
function opening(search: Search, index: ObjectIndex, object: ApiObject): Pick<PaletteEntry, 'id' | 'run'> {
  const navigation = useNavigation()
  const subject = subjectTerms(search.wish, index, object)
  const asked = questionsFor(object).find(
    ({ id, pressing }) => pressing?.(object) && search.match(phrased(`answer.${id}`), subject)?.tier === 'phrasing',
  )
  if (!asked) return { id: `object ${idOf(object)}`, run: () => navigation.selectObject(referenceTo(object)) }
  return { id: `answer ${asked.id} ${idOf(object)}`, run: () => navigation.ask(asked.id, referenceTo(object)) }
}

const showProblems = (): void => useNavigation().go('problems')

function caseEntry(search: Search, index: ObjectIndex, { finding, objects: [origin] }: Case): PaletteEntry {
  const common = { detail: finding.cause, mark: finding.warning ? 'pending' : 'failed' } as const
  if (origin) return { ...common, ...opening(search, index, origin), title: titleOf(origin), hint: finding.reason }
  return {
    ...common,
    id: `problem ${unmarked(finding.cause)}`,
    title: finding.reason,
    hint: 'problem',
    run: showProblems,
  }
}

function entriesFor(
  search: Search,
  index: ObjectIndex,
  document: SearchDocument,
  cases: readonly Case[],
  entryOf: (each: Case) => PaletteEntry,
): FoundEntry[] {
  // A connection fails for a problem at either end.
  const pair = document.id === 'symptom.unreachable' ? pairOf(search.wish, index).map(nameTerm) : []
  const matched = cases.flatMap((each) => {
    const subject = new Set(each.objects.flatMap((object) => subjectTerms(search.wish, index, object)))
    const match = search.match(document, [...subject, ...pair])
    return match ? { each, match } : []
  })
  return matched
    .sort((a, b) => bestFirst(a.match, b.match))
    .slice(0, problemsMax)
    .map(({ each, match }) => ({ ...entryOf(each), match }))
}

/** A named object without a problem gives its state. */
function stateEntries(search: Search, index: ObjectIndex, document: SearchDocument): FoundEntry[] {
  const object = subjectsOf(search, index, document)[0]?.[0]
  const match = object && search.match(document, subjectTerms(search.wish, index, object))
  if (!match) return []
  const { mark, sentence } = useCluster().health(object)
  const place = { title: titleOf(object), hint: placeOf(object) }
  return [{ ...opening(search, index, object), ...place, detail: sentence, mark, match }]
}

/** Why no problem is listed. Undefined if there are some. */
function absence(check: Check | undefined): Pick<FoundEntry, 'title' | 'detail' | 'icon'> | undefined {
  if (!useDiagnosisVisibility().visible)
    return { title: 'Diagnosis is hidden for this task', detail: 'Problems can show it.', icon: EyeOff }
  if (check?.error) return { title: 'The cluster could not be checked', detail: check.error.message, icon: Stethoscope }
  if (check && check.others.length + check.problems.length > 0) return undefined
  if (!check?.isDone) return { title: checking, icon: Stethoscope }
  if (check.failures.some(isFailedRead))
    return { title: 'The check is incomplete', detail: describeFailures(check.failures), icon: Stethoscope }
  const detail = check.failures.length > 0 ? 'Some kinds could not be read.' : 'Problems has checked the whole cluster.'
  return { title: 'No problem found', detail, icon: Stethoscope }
}

/** A present problem with the very symptom that the user describes comes before anything else on that symptom. */
const firstIfExact = (entry: FoundEntry): FoundEntry =>
  entry.match.tier === 'phrasing' ? { ...entry, match: { tier: 'phrasing', closeness: Infinity } } : entry

/** Nothing shows the symptom, so having its words is little: "mount a volume in web" is no complaint. */
const lateUnlessExact = (entry: FoundEntry): FoundEntry =>
  entry.match.tier === 'allWords' ? { ...entry, match: { ...entry.match, tier: 'mostWords' } } : entry

/** Trouble of any sort, or with one symptom. */
const troubleTopic = (id: string, symptom?: RegExp): Topic => ({
  document: phrased(id),
  entries(search, index) {
    const { names, terms } = search.wish
    if (termsOf('what if, simulate').some((term) => terms.includes(term))) return []
    const all = casesFor(search, index)
    const showing = all.filter((each) => !symptom || shows(each, symptom))
    // The user may describe a named object's problem in other words than its symptom.
    const cases = showing.length === 0 && names.length > 0 ? all : showing
    const found = entriesFor(search, index, this.document, cases, (each) => caseEntry(search, index, each))
    if (cases.length > 0 || names.length > 0) {
      const entries = cases.length > 0 ? found : stateEntries(search, index, this.document)
      return symptom ? entries.map(showing.length > 0 ? firstIfExact : lateUnlessExact) : entries
    }
    const reason = !symptom && absence(useProblems().check)
    const match = reason && search.match(this.document, terms.filter(isKindTerm))
    return reason && match ? [{ ...reason, id: 'no problem', hint: 'Problems', match, run: showProblems }] : []
  },
})

/** An experiment on a problem. `starter` gives the function that starts it, if the finding has it. */
const experimentTopic = (
  id: 'fix.try' | 'fix.bisect',
  title: string,
  starter: (finding: Finding) => (() => void) | undefined,
): Topic => ({
  document: phrased(id, title),
  entries(search, index) {
    if (!isAvailable(id)) return []
    const lacksIt = ({ finding }: Case): number => Number(!starter(finding))
    const cases = casesFor(search, index).sort((a, b) => lacksIt(a) - lacksIt(b))
    const found = entriesFor(search, index, this.document, cases, (each) => {
      const [entry, start] = [caseEntry(search, index, each), starter(each.finding)]
      if (!start) return entry
      const run = (): void => {
        useNavigation().go('problems', findingId(each.finding))
        start()
      }
      return { ...entry, id: `${id} ${findingId(each.finding)}`, title, hint: entry.title, run }
    })
    // A problem without the experiment stands in only where the wish names its object and asks for just that.
    const isNamed = search.wish.names.length > 0
    const fitting = found.filter((entry) => entry.title === title || (isNamed && entry.match.tier === 'phrasing'))
    const match = fitting.length === 0 && search.match(this.document, namedTerms(search.wish, index))
    if (!match) return fitting
    const { check } = useProblems()
    const unaffected = check?.isDone ? `No problem concerns ${search.wish.names.join(' or ')}` : checking
    const reason =
      absence(check)?.title ?? (cases.length > 0 ? 'Problems says what can be done about each.' : unaffected)
    return [{ id, title, hint: 'Problems', detail: reason, icon: Stethoscope, match, run: showProblems }]
  },
})

export const problemTopics: readonly Topic[] = [
  ...Object.entries(symptoms).map(([id, symptom]) => troubleTopic(`symptom.${id}`, symptom)),
  troubleTopic('problem'),
  troubleTopic('status'),
  experimentTopic('fix.bisect', 'Find the change', (finding) => () => useChangeSearches().start(findingId(finding))),
  experimentTopic('fix.try', 'Try the fix', (finding) => {
    const { type, commands } = fixOf(finding)
    const request = { findingId: findingId(finding), commands: commands.map(({ line }) => line) }
    return type === 'undo' || type === 'repair' ? () => useFixTrials().start(request) : undefined
  }),
]
