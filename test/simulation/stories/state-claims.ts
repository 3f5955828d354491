/** Holds each state in a story's picture, and the picture's end, against records that the observer has no part in. */
import type { Cluster } from '../../../main/cluster/cluster.ts'
import type { Story } from '../../../preload/contract/story.ts'
import type { BoardRow, BoardState } from '../../../preload/contract/storyboard.ts'
import type { ApiHistory } from './api-history.ts'
import type { MachineHistory, MachineState } from './machine-history.ts'
import { claimOf, isReady, sharedClaimOf, sightOf, sliceKeysOf } from './object-truths.ts'
import { faultOfRequests, type RequestHistory } from './request-claims.ts'
import type { Check } from './wait-claims.ts'

export interface Records {
  readonly cluster: Cluster
  readonly api: ApiHistory
  readonly machines: MachineHistory
  readonly requests: RequestHistory
}

interface Period {
  readonly from: number
  readonly until: number
}

/** Returns why a text is false in a period, or '' if it is true, or undefined if the records cannot tell. */
type RowJudge = (text: string, period: Period, row: BoardRow, records: Records) => string | undefined

/** The API servers' watchers get a change at slightly different times. */
const lagMs = 100
/** A state may be out of date for this long in all, since a picture leaves out what passes quickly. */
const toleranceMs = 1_000
/** The statuses that follow a story's last step arrive within this time. */
const settleMs = 2_000

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`

/** Adds a namespace's EndpointSlices, on which the texts of its Services and pods depend. */
function withSlices(keys: readonly string[], api: ApiHistory): string[] {
  const namespaces = new Set(keys.filter((key) => /^(Service|Pod)\//.test(key)).map((key) => key.split('/')[1]!))
  return [...keys, ...[...namespaces].flatMap((namespace) => sliceKeysOf(api, namespace))]
}

/** A claim must be true as its period begins, and stay true until it ends. */
function judgeOver(
  { from, until }: Period,
  keys: readonly string[],
  api: ApiHistory,
  holds: (time: number) => boolean,
) {
  const changes = withSlices(keys, api).flatMap((key) => api.of(key).map(({ time }) => time))
  const near = changes.filter((time) => Math.abs(time - from) <= lagMs)
  if (![from, from - lagMs, ...near].some(holds)) return 'that was not so when the state begins'
  const times = [from, ...new Set(changes.filter((time) => time > from && time < until))].sort((a, b) => a - b)
  const falseMs = times.reduce((sum, time, at) => (holds(time) ? sum : sum + (times[at + 1] ?? until) - time), 0)
  return falseMs > toleranceMs ? `that was not so for ${seconds(falseMs)} of its ${seconds(until - from)}` : ''
}

const judgeObject: RowJudge = (text, period, { key: rowKey }, { api }) => {
  const key = rowKey.replace(/^balancer /, '')
  if (text === 'does not exist' || text === 'deleted')
    return judgeOver(period, [key], api, (time) => !api.at(key, time))
  const claim = claimOf(text)
  if (!claim) return undefined
  return judgeOver(period, [key], api, (time) => {
    const sight = sightOf(api, key, time)
    return sight !== undefined && claim(sight)
  })
}

const judgeShared: RowJudge = (text, period, { key, members = [] }, { api }) => {
  const sightsAt = (time: number) => members.flatMap((member) => sightOf(api, member, time) ?? [])
  if (text === 'deleted') return judgeOver(period, members, api, (time) => sightsAt(time).length === 0)
  if (key.startsWith('kept '))
    return judgeOver(period, members, api, (time) => sightsAt(time).filter(isReady).length === members.length)
  const claim = sharedClaimOf(text)
  return claim && judgeOver(period, members, api, (time) => claim(sightsAt(time)))
}

/** A row of very many pods shows their owner's status. */
const judgeByOwner: RowJudge = (text, period, row, records) =>
  judgeObject(text, period, { ...row, key: row.key.split(' ')[0]! }, records)

function judgeRenewals(name: string, isRenewed: boolean, { from, until }: Period, api: ApiHistory): string {
  const renewals = api.renewalsOf(name)
  if (!isRenewed)
    return renewals.some((time) => time > from + toleranceMs && time < until - lagMs) ? 'it was renewed' : ''
  // A kubelet renews its Lease every 10 s, and the control plane waits 50 s for that.
  const times = [
    renewals.findLast((time) => time <= from + lagMs) ?? 0,
    ...renewals.filter((t) => t > from && t < until),
  ]
  return times.some((time, index) => (times[index + 1] ?? until) - time > 50_000) ? 'it was not renewed' : ''
}

const judgeHeartbeat: RowJudge = (text, period, { key }, { api }) =>
  judgeRenewals(key.split('/').at(-1)!, text.startsWith('arrives'), period, api)

function judgeHolder(lease: string, machine: string, holds: boolean, { from, until }: Period, api: ApiHistory): string {
  const times = [from + lagMs, until - toleranceMs].filter((time, index) => index === 0 || time > from + lagMs)
  const wrong = times.map((time) => api.holderAt(lease, time)).find((holder) => (holder === machine) !== holds)
  return wrong === undefined ? '' : `the Lease’s holder was "${wrong}"`
}

const judgeLease: RowJudge = (text, period, { key }, { api }) => {
  const name = key.split('/').at(-1)!
  if (text.startsWith('held by ')) return judgeHolder(name, text.slice('held by '.length), true, period, api)
  return text === 'not renewed' || text === 'expired' ? judgeRenewals(name, false, period, api) : undefined
}

/** What a fault's row says of its machine, and of its process if it names one. */
const machineTruths: readonly (readonly [RegExp, (state: MachineState | undefined, name: string) => unknown])[] = [
  [/^(powered off|terminated)$/, (state) => !state?.isOn],
  [/^powered on$/, (state) => state?.isOn],
  [/^cut off$/, (state) => state?.isCutOff],
  [
    /^frozen$/,
    (state, name) =>
      Object.entries(state?.processes ?? {}).some(([own, { isFrozen }]) => isFrozen && (!name || own === name)),
  ],
  [/^thawed$/, (state, name) => !state?.processes[name]?.isFrozen],
  [/^(\S+) stopped$/, (state, name) => !state?.processes[name]],
]

function judgeMachine(text: string, { from, until }: Period, machine: string, program: string, { machines }: Records) {
  const states = machines.between(machine, from + toleranceMs, until - toleranceMs)
  const started = text.startsWith('restarted') ? program : /^(\S+) started$/.exec(text)?.[1]
  if (text === 'rebooting' || text === 'killed') {
    const name = text === 'killed' ? program : 'kubelet'
    const isBack = (state: MachineState | undefined) => (state?.processes[name]?.startedAt ?? 0) > from
    if (states.some(isBack)) return `${name} was running again`
    if (text === 'rebooting') return ''
  }
  if (text === 'killed' || started) {
    const isOld = (state: MachineState | undefined) =>
      (state?.processes[started ?? program]?.startedAt ?? from) < from - lagMs
    return states.some(isOld) ? 'the old process went on' : ''
  }
  const [pattern, truth] = machineTruths.find(([each]) => each.test(text)) ?? []
  if (!truth) return undefined
  const name = text.endsWith(' stopped') ? pattern!.exec(text)![1]! : program
  return states.every((state) => truth(state, name)) ? '' : 'the machine was not like that all the time'
}

const judgeActor: RowJudge = (text, period, { key }, records) => {
  const [machine = '', program = ''] = key.slice('actor '.length).split('@').reverse()
  return judgeMachine(text, period, machine, program, records)
}

/** Judges the row of one instance of a program that elects a leader. */
const judgeInstance: RowJudge = (text, period, { key, labels }, records) => {
  const machine = labels.at(-1)!
  const program = key.slice('Pod/kube-system/'.length, -machine.length - 1)
  if (text === 'leader') return judgeHolder(program, machine, true, period, records.api)
  if (text === 'on standby') return judgeHolder(program, machine, false, period, records.api)
  return judgeMachine(text, period, machine, program, records)
}

const judgeRelease: RowJudge = (text, { from }, _row, { api }) => {
  const [, version, status] = /^revision (\d+) (\S+)$/.exec(text) ?? []
  if (!version) return undefined
  const labels = api
    .keys()
    .filter((key) => key.includes('/sh.helm.release.'))
    .flatMap((key) => api.of(key).filter(({ time }) => Math.abs(time - from) <= toleranceMs))
    .map(({ object, previous }) => (object ?? previous)?.metadata.labels)
  return labels.some((each) => each?.version === version && each.status === status) ? '' : 'Helm stored no such record'
}

const judgeRequests: RowJudge = (text, { from, until }, { key, states }, { requests }) => {
  // A picture may end with the request that begins its last state.
  const isLast = !states.some((state) => state.from === until && until > from)
  const sent = requests.sentIn(Number(key.split(' ')[1]), from, isLast ? Math.max(until, from + 1) : until)
  return faultOfRequests(
    text,
    sent,
    states.some((state) => state.from === from),
  )
}

/** The first that applies judges the row. */
const rowJudges: readonly (readonly [(row: BoardRow) => boolean, RowJudge])[] = [
  [({ members }) => members !== undefined, judgeShared],
  [({ key }) => key.startsWith('heartbeat '), judgeHeartbeat],
  [({ key }) => key.startsWith('requests '), judgeRequests],
  [({ key }) => key.startsWith('actor '), judgeActor],
  [({ key }) => key.startsWith('Lease/'), judgeLease],
  [({ key }) => key === 'release', judgeRelease],
  [({ key, labels }) => key.startsWith('Pod/') && labels[0]!.startsWith('on '), judgeInstance],
  [({ key }) => /^(balancer )?\w+\/\S*$/.test(key), judgeObject],
  [({ key, labels }) => key.endsWith(' Pod') && parseInt(labels[0]!) > 40, judgeByOwner],
]

/** Lists what a state claims. One that stands for several names the first and the last of them. */
function claimsIn({ texts: [text = ''] }: BoardState, { from, until }: Period): (readonly [string, Period])[] {
  const [first = '', last] = text.split(' … ')
  if (last === undefined) return [[text, { from, until }]]
  return [
    [first, { from, until: from }],
    [last, { from: until - 0.001, until: until - 0.001 }],
  ]
}

/** Adds the time in which an object is drawn as deleted. */
const withGaps = (states: readonly BoardState[]): BoardState[] =>
  states.flatMap((state, index) => {
    const next = states[index + 1]?.from
    return state.until === next ? state : [state, { from: state.until, until: next, texts: ['deleted'], tone: 'gone' }]
  })

const edgesOf = ({ states }: BoardRow): number[] =>
  states.flatMap(({ from, until }) => [from ?? [], until ?? []].flat())

const lastStepOf = ({ chapters }: Story): number =>
  Math.max(...chapters.flatMap(({ time, steps }) => [time, ...steps.map(({ until }) => until)]))

/** Checks each state from its beginning to its end. A row's last state must hold until the story ends. */
export function judgeStates(story: Story, id: string, records: Records, check: Check): void {
  const { board, outcome } = story
  if (!board) return
  const { cluster, machines } = records
  machines.sample()
  const start = cluster.observer.history.commands.get(id)!.startedAt
  const drawnEnd = Math.max(start, lastStepOf(story), ...board.rows.flatMap(edgesOf))
  const end = outcome.type === 'waiting' ? (board.end ?? cluster.kernel.now()) : drawnEnd
  for (const row of board.rows) {
    const judge = rowJudges.find(([applies]) => applies(row))?.[1]
    for (const state of withGaps(row.states)) {
      const from = state.from ?? Math.min(start, state.until ?? start) - 0.001
      for (const [text, period] of claimsIn(state, { from, until: state.until ?? Math.max(from, end) })) {
        const fault = judge?.(text, period, row, records)
        if (fault !== undefined) check(`${row.labels[0]}: ${text}`, fault === '', fault)
      }
    }
  }
}

/** Checks that the picture shows nothing that came after the story: no later command's work, and no late change. */
export function judgeEnd(story: Story, id: string, { cluster, api }: Records, check: Check): void {
  const { board, outcome } = story
  if (!board || board.rows.length === 0) return
  const { commands } = cluster.observer.history
  const own = commands.get(id)!
  const lastStep = Math.max(own.startedAt, lastStepOf(story))
  const isLater = (commandId: unknown): boolean => {
    const other = typeof commandId === 'string' ? commands.get(commandId) : undefined
    return other !== undefined && other.story !== own.story && other.startedAt > own.startedAt
  }
  // A command that still runs, or that gave up, has waited since its last step.
  const isOpen = outcome.type === 'waiting' || outcome.type === 'refused'
  for (const row of board.rows) {
    const late = edgesOf(row).filter((time) => time > lastStep + lagMs)
    const versions = withSlices(row.members ?? [row.key], api)
      .filter((key) => !key.startsWith('EndpointSlice/') || row.key.includes('Service'))
      .flatMap((key) => api.of(key))
    const causesOf = (edge: number) => versions.filter(({ time }) => Math.abs(time - edge) <= 2)
    const isForeign = (edge: number): boolean =>
      causesOf(edge).length > 0 && causesOf(edge).every(({ commandId }) => isLater(commandId))
    const caption = `the end of ${row.labels[0]}`
    check(caption, !late.some(isForeign), 'a later command caused a state after the story’s last step')
    const overrun = Math.max(lastStep, ...late) - lastStep
    // Clients go on sending while a story waits for the command that continues it.
    const continuedAt = row.key.startsWith('requests ') && commands.get(outcome.continuedBy?.id ?? '')?.startedAt
    if (continuedAt && continuedAt > lastStep + settleMs)
      check(caption, lastStep + overrun <= continuedAt, 'it changes after the next command')
    else if (!isOpen) check(caption, overrun <= settleMs, `it changes ${seconds(overrun)} after the story’s last step`)
  }
  if (board.end === undefined) return
  const hasLater = commands.list().some(({ startedAt }) => startedAt > own.startedAt && startedAt <= board.end! + lagMs)
  check('the picture’s end', hasLater && board.end >= lastStep - lagMs, 'no later command had taken over by then')
}
