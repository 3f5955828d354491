/** Tells a command's calls: the heading is what the client got, and each chapter is a hop. */
import type { CallPreview } from '../../../../preload/contract/call-picture.ts'
import type { StoryQuery } from '../../../../preload/contract/history.ts'
import type { Chapter, Outcome, Story, StoryStep } from '../../../../preload/contract/story.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import { nameKind } from '../../../api/machinery/internet.ts'
import { statusLine } from '../../../kernel/http1.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { endOf } from '../../../kernel/network/hop.ts'
import { joined, prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { counted } from '../../../text/number.ts'
import { clockText } from '../../../text/time.ts'
import type { Snapshot } from '../../diagnosis/snapshot.ts'
import type { CallPath } from '../../observer/history/call-paths.ts'
import type { Command } from '../../observer/history/command.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { Snapshots } from '../outcome/findings.ts'
import { processAt } from '../read/network.ts'
import { userRequests } from '../read/user-requests.ts'
import { causeOf } from './cause.ts'
import type { SnapshotAtCall } from './fields.ts'
import { headingOf, isPending, namedAnswer, whoAnswered } from './heading.ts'
import { decidingCall, partyTitle, podOf, shortName, statusOf, targetName } from './names.ts'
import { firstDifference, pictureOf } from './picture.ts'
import { offeredCommand } from './pod-commands.ts'
import { Sequence, type HopDecision } from './sequence.ts'
import { isLoopback } from '../../../api/machinery/ip.ts'

/** A socket in the file system and the internet are no part of the cluster's network. */
export function isWorthShowing({ call }: CallPath, all: readonly CallPath[]): boolean {
  const { dialed, lookup, hops } = call
  // A database's own socket is simulated as its port on loopback.
  if (dialed && isLoopback(dialed.address) && !call.isForwarded && call.decision('login')) return false
  if (dialed) return hops.length > 0 && !dialed.address.startsWith('/')
  if (!lookup || lookup.fromHosts) return false
  if (call.hasFailed && nameKind(lookup.name) === 'public' && lookup.attempts.some(({ leftLab }) => leftLab))
    return false
  // A tool asks for several types of record, of which a name has few.
  const siblings = all.filter((each) => each.call.lookup?.name === lookup.name)
  return lookup.attempts[0]?.type === siblings[0]!.call.lookup!.attempts[0]?.type || !call.hasFailed
}

/** Empty unless the calls are what the command is about. A request to the API server has a story of its own. */
export function callPathsOf(command: Command | undefined, records: readonly StoredRecord[], at: number): CallPath[] {
  if (!command?.calls) return []
  const urls = userRequests(records).map(({ root }) => String(root.attributes.path))
  if ((command.changed || urls.length > 0) && !urls.some((path) => /\/(exec|attach|log)(\?|$)/.test(path))) return []
  const { paths } = command.calls.read()
  return paths.filter((path) => path.call.startedAt <= at && isWorthShowing(path, paths))
}

/** The record from which the DNS or kube-proxy dashboard draws a hop. */
function recordOf({ call, words }: HopDecision, records: readonly StoredRecord[]): StoredRecord | undefined {
  const end = endOf(call.hops)
  return records.findLast((record) => {
    if (record.kind === 'lookup')
      return words.route === 'dns' && factsOf(record as StoredRecord<'lookup'>).name === call.lookup?.name
    if (record.kind !== 'connection' || !end || !/^(service|lost)$/.test(words.type)) return false
    const { dialed, destination, obstacle } = factsOf(record as StoredRecord<'connection'>)
    return (
      dialed === hostPort(call.dialed!) &&
      obstacle?.type === end.obstacle?.type &&
      (!destination || destination.text === hostPort(end.destination))
    )
  })
}

function stepOf(
  key: string,
  decision: HopDecision,
  start: number,
  records: readonly StoredRecord[],
  now: Snapshot | undefined,
): StoryStep {
  const { call, words, party } = decision
  const { type, actor, title, sentence, failed = false, facts = [], field, command, route } = words
  const record = recordOf(decision, records)
  const { object } = party
  const time = record?.time ?? call.startedAt
  const target = endOf(call.hops)?.party
  const to = record?.process ?? (target && processAt(target))
  return {
    key,
    type,
    actor,
    title,
    sentence,
    failed,
    facts,
    time,
    component: record && (record.kind === 'lookup' ? 'dns' : 'kube-proxy'),
    process: to ?? processAt(call.client),
    about: object ? [objectKey(object.kind, `${object.namespace}/${object.name}`)] : [],
    leads: { field, command: offeredCommand(command, now), route },
    isDiagnosis: false,
    until: time,
    offsetMs: Math.max(0, time - start),
    spanId: 0,
    focus: { spanIds: [], objects: record?.objects ?? [], time },
    hops: to ? [{ from: processAt(call.client), to, label: title, kind: 'traffic' }] : [],
    deltas: [],
    deltasDropped: false,
  }
}

function outcomeOf(call: CallTrace, title: Prose, sentence: Prose): Outcome {
  const common = { title, sentence, isDiagnosis: true }
  if (isPending(call)) return { ...common, type: 'running', state: 'waiting' }
  return call.hasFailed ? { ...common, type: 'refused', state: 'failed' } : { ...common, type: 'done', state: 'done' }
}

function pathTitle(call: CallTrace, all: readonly CallPath[]): string {
  const path = all.some((each) => each.call.request?.path !== call.request?.path) ? call.request?.path : undefined
  const pod = endOf(decidingCall(call).hops)?.party
  const answered = namedAnswer(call)
  const where = pod?.pod ? ` (${partyTitle(pod)})` : ''
  const title =
    pod && answered?.server === pod && !answered.proxied
      ? `${statusLine(statusOf(call)!)} from ${partyTitle(pod)}`
      : unmarked(headingOf(call)) + where
  return path ? `${path}: ${title}` : title
}

/** Writes the title of a call that no command made. */
export const callTitle = (call: CallTrace): string =>
  `${call.client.pod ? shortName(call.client) : call.program || 'a client'} calls ${targetName(call)}`

export type CallStory = Pick<Story, 'chapters' | 'outcome' | 'call' | 'pods'>

export function tellCall(
  command: Command,
  paths: readonly CallPath[],
  records: readonly StoredRecord[],
  query: StoryQuery,
  snapshots?: Snapshots,
): CallStory {
  const byEnd = paths.toSorted((a, b) => a.lastAt - b.lastAt)
  const path =
    paths[query.way ?? -1] ??
    byEnd.findLast(({ call }) => call.hasFailed && !isPending(call)) ??
    byEnd.findLast(({ call }) => !isPending(call)) ??
    byEnd[0]!
  const { call } = path
  if (query.diagnoses === false) {
    const hidden = { picture: undefined, deciding: undefined, ways: [], way: 0 }
    return { chapters: [], pods: [], outcome: outcomeOf(call, headingOf(call, false), ''), call: hidden }
  }
  const atCall = snapshots?.atCall(call)
  const sequence = new Sequence(call, atCall)
  const cause = causeOf(call, sequence.decisions, atCall)
  const earlier = call.hasFailed && !isPending(call) ? call.earlier : undefined
  const difference = earlier && firstDifference(sequence, new Sequence(earlier, undefined))
  const { picture, groups } = pictureOf(sequence, cause.decision, difference)
  const now = snapshots?.present()
  const chapters = groups.map(({ key, main, all }): Chapter => {
    const steps = all.map((each, index) => {
      const step = stepOf(`${key}/${index}`, each, command.startedAt, records, now)
      return each === cause.decision ? { ...step, leads: { ...step.leads, field: cause.field } } : step
    })
    const own = steps[all.indexOf(main)]!
    const changed =
      main === difference?.decision
        ? ` This is the first hop that differs from the call that worked at ${clockText(earlier!.startedAt)}.`
        : ''
    return { ...own, key, sentence: prose`${own.sentence}${changed}`, steps }
  })
  const hasEnded = command.exitCode !== undefined && command.endedAt <= (query.at ?? Infinity)
  const isOtherFailure = hasEnded && command.failed && !paths.some((each) => each.call.hasFailed)
  const exit = isOtherFailure ? `Even so, the command ended with exit code ${command.exitCode}.` : ''
  const { omitted } = command.calls!.read()
  const notes = [
    ...picture.notes,
    ...(call.root.isCut ? ['The picture is incomplete, because the servers made more calls than Orrery records.'] : []),
    ...(omitted > 0 ? [`${counted(omitted, 'call')} took other paths, which Orrery did not record.`] : []),
  ]
  const pods = sequence.decisions.flatMap((each) => [each.call.client, endOf(each.call.hops)?.party]).filter(podOf)
  return {
    chapters,
    pods: [...new Set(pods.map((party) => objectKey('Pod', party!.pod!)))],
    outcome: outcomeOf(call, headingOf(call), joined([cause.sentence, whoAnswered(call), exit].filter(Boolean), ' ')),
    call: {
      picture: { ...picture, notes },
      deciding: groups.find(({ main }) => main === cause.decision)?.key,
      finding: cause.finding,
      ways: paths.map((each) => ({
        title: pathTitle(each.call, paths),
        count: each.count,
        failed: each.call.hasFailed,
      })),
      way: paths.indexOf(path),
    },
  }
}

/** Describes a call without a story in plain text. Such a call was only routed, or a lesson's check made it. */
export function previewOf(call: CallTrace, atCall: SnapshotAtCall): CallPreview {
  const sequence = new Sequence(call, atCall)
  const { decision, sentence, finding } = causeOf(call, sequence.decisions, atCall)
  const { picture } = pictureOf(sequence, decision)
  return { title: unmarked(headingOf(call)), sentence: unmarked(sentence), finding, picture }
}
