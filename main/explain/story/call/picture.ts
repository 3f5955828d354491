/** Folds a sequence into at most five columns, and numbers its decisions. */
import type { CallArrow, CallBox, CallParty, CallPicture } from '../../../../preload/contract/call-picture.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { HopDecision, Move, Sequence } from './sequence.ts'

const columnsMax = 5

/** A numbered decision, with those that are folded into it. */
export interface DecisionGroup {
  readonly key: string
  readonly main: HopDecision
  readonly all: HopDecision[]
}

export interface Difference {
  readonly decision: HopDecision
  /** What stood there when the call worked. */
  readonly was: string
}

const comparisonKeyOf = ({ words }: HopDecision): string => `${words.type} ${words.comparisonKey ?? words.title}`

/**
 * It leaves out source translation, which depends on where the chosen pod runs, a policy that allows the call, and a DNS
 * query, which has hops only if it was lost.
 */
export function firstDifference(now: Sequence, earlier: Sequence): Difference | undefined {
  const [own = [], other = []] = [now, earlier].map(({ decisions }) =>
    decisions.filter(
      ({ call, words }) =>
        call.dialed?.port !== 53 && (words.failed === true || !/^(masquerade|policy)$/.test(words.type)),
    ),
  )
  const index = own.findIndex((each, at) => !other[at] || comparisonKeyOf(each) !== comparisonKeyOf(other[at]))
  const [decision, before] = [own[index], other[index]]
  if (!decision || !before) return undefined
  if (decision.words.type === 'policy') return { decision, was: 'allowed' }
  const was = (['title', 'detail'] as const)
    .map((part) => before.words[part])
    .find((text) => ![decision.words.title, decision.words.detail].includes(text))
  return { decision, was: was ?? `to port ${before.call.calls[0]?.dialed?.port}` }
}

/** Rules fold before servers, and of each kind the farthest from the deciding column. The last one written to folds last. */
function shownParties(
  { client, items, decisions }: Sequence,
  kept: readonly HopDecision[],
): { all: CallParty[]; shown: CallParty[] } {
  const all = [...new Set([client, ...items.map((item) => ('to' in item ? item.to : item.party))])]
  const centre = all.indexOf(kept[0]!.party)
  const written = decisions.findLast(({ call, words }) => call.writes && words.type === 'answer')?.party
  const rank = (party: CallParty): number =>
    all.length * (Number(party.type === 'rule') - Number(party === written)) + Math.abs(all.indexOf(party) - centre)
  const folded = all
    .filter((party) => party !== client && !kept.some((each) => each.party === party))
    .sort((a, b) => rank(b) - rank(a))
    .slice(0, Math.max(0, all.length - columnsMax))
  return { all, shown: all.filter((party) => !folded.includes(party)) }
}

function groupsOf({ decisions }: Sequence, isShown: (decision: HopDecision) => boolean): DecisionGroup[] {
  const groups = decisions
    .filter(isShown)
    .map((main): DecisionGroup => ({ key: `hop-${decisions.indexOf(main)}`, main, all: [] }))
  for (const [index, decision] of decisions.entries()) {
    const before = groups.findLast(({ main }) => decisions.indexOf(main) <= index)
    const after = groups.find(({ main }) => decisions.indexOf(main) >= index)
    const group = before?.main.party === decision.party ? before : (after ?? before)
    group!.all.push(decision)
  }
  return groups
}

export function pictureOf(
  sequence: Sequence,
  deciding: HopDecision,
  difference?: Difference,
): { picture: CallPicture; groups: DecisionGroup[] } {
  const kept = [deciding, ...(difference ? [difference.decision] : [])]
  const { all, shown } = shownParties(sequence, kept)
  // A folded column's answer or failure keeps its box, which stands in the column that the call came from.
  const isTold = ({ party, words }: HopDecision): boolean =>
    shown.includes(party) || words.type === 'answer' || words.failed === true
  const groups = groupsOf(sequence, (each) => kept.includes(each) || (!each.isMinor && isTold(each)))
  const callers = new Map<CallParty, number>()
  const rows: (CallArrow | CallBox)[] = []
  let [at, chapter]: [number, string | undefined] = [0, undefined]
  /** The arrow past folded columns keeps the address that its sender dialed. */
  let skipped: Move | undefined
  for (const item of sequence.items) {
    if (item.type === 'decision') {
      const number = groups.findIndex(({ main }) => main === item) + 1
      if (number === 0) continue
      const { title, detail, failed = false } = item.words
      const { key, all: folded } = groups[number - 1]!
      const differs = item === difference?.decision
      const source = folded.filter(({ words, party }) => words.type === 'masquerade' && party === item.party)
      const isFolded = !shown.includes(item.party)
      const lines = [
        ...(isFolded ? [item.party.title, title] : [title, detail]),
        ...source.map(({ words }) => words.title),
        ...(differs ? [`worked with: ${difference.was}`] : []),
      ]
      rows.push({
        type: 'box',
        party: isFolded ? (callers.get(item.party) ?? at) : shown.indexOf(item.party),
        chapter: (chapter = key),
        number,
        lines,
        failed,
        differs,
      })
      continue
    }
    const to = shown.indexOf(item.to)
    const { text, failed } = item.type === 'request' ? (skipped ?? item) : item
    skipped = to < 0 && item.type === 'request' ? (skipped ?? item) : undefined
    if (skipped) callers.set(item.to, at)
    if (to < 0) continue
    if (to !== at && text)
      rows.push({ type: item.type, from: at, to, text, failed, chapter: item.type === 'request' ? chapter : undefined })
    at = to
  }
  const folded = all.filter((party) => !shown.includes(party)).map(({ title }) => title)
  const notes = folded.length > 0 ? [`The call also passed ${proseList(folded)}.`] : []
  return { picture: { parties: shown, rows, notes }, groups }
}
