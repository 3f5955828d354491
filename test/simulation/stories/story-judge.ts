import type { Cluster } from '../../../main/cluster/cluster.ts'
import { shortKind } from '../../../main/explain/objects/short-kind.ts'
import type { Chapter, Outcome, Story } from '../../../preload/contract/story.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { byCode } from '../../support/facts.ts'
import { judgePicture } from '../dashboards/captions/picture-judge.ts'
import { checkCountdowns } from '../support/countdown-check.ts'
import { allChapters, storyOf } from '../support/history.ts'
import { ApiHistory, keyOf, type Version } from './api-history.ts'
import { illegible } from './legibility.ts'
import { MachineHistory } from './machine-history.ts'
import { judgeNumberOrder } from './number-claims.ts'
import { RequestHistory } from './request-claims.ts'
import { judgeEnd, judgeStates, type Records } from './state-claims.ts'
import { hasFailed, isSettled, workloadKinds } from './settled.ts'
import { judgeCounts, judgeSequences } from './chapter-claims.ts'
import { judgeWaits, type Check } from './wait-claims.ts'

export type ClaimKind =
  | 'order'
  | 'number'
  | 'count'
  | 'wait'
  | 'state'
  | 'end'
  | 'outcome'
  | 'picture'
  | 'countdown'
  | 'legibility'
  | 'finality'

export interface Verdict {
  readonly claims: Record<ClaimKind, number>
  /** Each begins with its claim's kind. */
  readonly faults: readonly string[]
  /** For each story, its title and its number of chapters. */
  readonly lengths: readonly (readonly [string, number])[]
}

/** What only an outcome's words claim. A test of wording in `commands.slow.test.ts` fails if a rewording keeps one from matching. */
export const outcomeClaims = {
  gone: /([A-Z]\w+) (\S+) is gone/g,
  ready: /([^\s:]+)(?: now has| has|:) (\d+) (?:pods?\b|of \d+ (?:replicas?|pods?) )/g,
  runs: /(\S+) now runs (\S+?)[.,]? /g,
}

/** Judges what only a run that knows its own objects can. */
type FurtherJudge = (
  story: Story,
  command: CommandSummary,
  records: Records,
  checkOf: (kind: ClaimKind) => Check,
) => void

/** Chapters may overlap by this much, since work that is under way together is told part by part. */
const overlapMs = 1_000

/** Holds a cluster's stories against the API's history. Make it before the cluster boots. */
export class StoryJudge {
  /** The nodes that are broken now, whether or not the API knows. */
  readonly brokenNodes = new Set<string>()
  readonly #cluster: Cluster
  readonly #api: ApiHistory
  readonly #records: Records
  readonly #countdowns: ReturnType<typeof checkCountdowns>
  readonly #claims = {
    order: 0,
    number: 0,
    count: 0,
    wait: 0,
    state: 0,
    end: 0,
    outcome: 0,
    picture: 0,
    countdown: 0,
    legibility: 0,
    finality: 0,
  }
  readonly #faults = new Set<string>()
  readonly #lengths = new Map<string, readonly [string, number]>()
  readonly #finished = new Map<string, { readonly name: string; readonly words: string }>()

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#api = new ApiHistory(cluster)
    this.#records = {
      cluster,
      api: this.#api,
      machines: new MachineHistory(cluster),
      requests: new RequestHistory(cluster),
    }
    this.#countdowns = checkCountdowns(cluster)
  }

  /** Judges the stories that began at `since` or later, apart from reads. Call it once the cluster has settled. */
  read(since: number, judgeMore?: FurtherJudge): void {
    const lab = { cluster: this.#cluster }
    for (const command of this.#cluster.observer.history.commands.list()) {
      if (command.startedAt < since || !isWriting(command)) continue
      const subject = { type: 'command', id: command.id } as const
      const story = storyOf(lab, subject)
      const name = (command.argv?.join(' ') ?? command.title).slice(0, 90)
      const checkOf =
        (kind: ClaimKind): Check =>
        (caption, holds, truth) => {
          this.#claims[kind]++
          if (!holds) this.#faults.add(`${kind}: ${name}: "${caption}" But ${truth}`)
        }
      if (story.outcome.state === 'done' && !story.outcome.problem)
        this.#finished.set(command.id, { name, words: wordsOf(story) })
      this.#lengths.set(command.id, [name, story.chapters.length])
      this.#judgeOrder(story.also?.chapters ?? [], checkOf('order'))
      // A call's hops write nothing to the API. test/simulation/requests judges them.
      if (story.call) continue
      this.#judgeOrder(story.chapters, checkOf('order'))
      judgeSequences(story, this.#api, checkOf('order'))
      judgeNumberOrder(story, checkOf('number'))
      judgeMore?.(story, command, this.#records, checkOf)
      judgeCounts(story, this.#api, checkOf('count'))
      judgeWaits(story, this.#api, checkOf('wait'))
      judgeStates(story, command.id, this.#records, checkOf('state'))
      judgeEnd(story, command.id, this.#records, checkOf('end'))
      this.#judgeOutcome(story, command, checkOf('outcome'))
      this.#judgeReplicas(story, command, checkOf('count'))
      const illegibility = illegible(story.board!)
      checkOf('legibility')('its picture', illegibility.length === 0, illegibility.join(', and '))
      for (const chapter of allChapters(story)) {
        const pictured = chapter.steps.find(({ focus }) => focus === chapter.focus)
        // The oldest deltas are dropped first, so the first that is left need not be of the object in focus.
        const deltas = pictured && !pictured.deltasDropped ? pictured.deltas : []
        judgePicture({ lab, subject, story, at: undefined, step: { ...chapter, deltas }, check: checkOf('picture') })
      }
    }
  }

  /** Checks that what has happened since the last `read` has not changed the stories that were done then. */
  reread(): void {
    for (const [id, { name, words }] of this.#finished) {
      const now = wordsOf(storyOf({ cluster: this.#cluster }, { type: 'command', id }))
      this.#claims.finality++
      if (now !== words) this.#faults.add(`finality: ${name}: "${words}" But later it is "${now}"`)
    }
    this.#finished.clear()
  }

  verdict(): Verdict {
    const { ended, withdrawn, faults } = this.#countdowns.report()
    return {
      claims: { ...this.#claims, countdown: ended.length + withdrawn.length + faults.length },
      faults: [...this.#faults, ...faults.map((fault) => `countdown: ${fault}`)],
      lengths: [...this.#lengths.values()],
    }
  }

  #judgeOrder(chapters: readonly Chapter[], check: Check): void {
    const told = new Map<string, { index: number; title: string }>()
    let before = { time: -Infinity, began: -Infinity, title: '' }
    for (const { title, time, steps } of chapters) {
      const writes = steps.flatMap(({ deltas }) => deltas).flatMap((delta) => this.#placeOf(delta) ?? [])
      for (const { key, first } of writes) {
        const last = told.get(key)
        if (last) check(title, first > last.index, `it wrote ${key} before "${last.title}" did`)
        const [owner] = this.#api.of(key)[first]!.object?.metadata.ownerReferences ?? []
        if (owner) told.set(`owned by ${owner.uid}`, { index: 0, title })
      }
      for (const { key, first } of writes) {
        const { object, previous } = this.#api.of(key)[first]!
        const owned = !previous && told.get(`owned by ${object?.metadata.uid}`)
        if (owned) check(title, owned.title === title, `"${owned.title}" needed ${key}`)
      }
      for (const { key, last } of writes) if (last > (told.get(key)?.index ?? -1)) told.set(key, { index: last, title })
      check(title, time >= before.time, `its time is before that of "${before.title}"`)
      before = { ...before, time }
      if (writes.length === 0) continue
      const timeOf = (key: string, index: number): number => this.#api.of(key)[index]!.time
      // The API does not see a step on a node, such as the start of a shutdown.
      const unseen = steps.filter(({ deltas }) => deltas.length === 0).map((step) => step.time)
      const began = Math.min(...unseen, ...writes.map(({ key, first }) => timeOf(key, first)))
      const lastWrite = Math.max(...writes.map(({ key, last }) => timeOf(key, last)))
      const lead = Math.round(before.began - lastWrite)
      check(title, lead < overlapMs, `it was over ${lead} ms before "${before.title}" began`)
      if (began > before.began) before = { time, began, title }
    }
  }

  /** The first and the last of an object's versions that a net change stands for. */
  #placeOf({ before, after }: Chapter['deltas'][number]): { key: string; first: number; last: number } | undefined {
    const { metadata } = (after ?? before)!
    const key = keyOf((after ?? before)!)
    const versions = this.#api.of(key)
    const own = (holds: (version: Version) => boolean): number =>
      versions.findIndex((each) => (each.object ?? each.previous)?.metadata.uid === metadata.uid && holds(each))
    const following = (old: typeof before): number =>
      own(({ previous }) => previous?.metadata.resourceVersion === old?.metadata.resourceVersion)
    const first = following(before)
    // A written object still has the resourceVersion that it replaces.
    const last = after ? following(after) : own(({ object }) => !object)
    return first < 0 || last < first ? undefined : { key, first, last }
  }

  #judgeOutcome({ outcome }: Story, command: CommandSummary, check: Check): void {
    const { type, object: key = '', state, title, sentence } = outcome
    const caption = `${title}. ${sentence}`
    const api = this.#api
    const since = (key: string): Version[] => api.of(key).filter(({ time }) => time >= command.startedAt)
    const exited = command.exitCode !== undefined && ![0, 130, 141, 143].includes(command.exitCode)
    check(caption, exited === (type === 'refused'), `its exit code is ${command.exitCode}`)
    const [kind, , name = ''] = key.split('/')
    // A heading names a pod by its workload.
    const isNamed = title.split(/[\s,]+/).some((word) => word === 'etcd' || name.startsWith(word.replace(/….*/, '')))
    if (key) check(caption, isNamed, `it is about ${key}`)
    const unjudged = (): void => {}
    byCode<Outcome['type'], () => void>(type, {
      waiting: () => {
        const isBroken = kind === 'Node' && this.brokenNodes.has(name)
        check(caption, isBroken || !isSettled(key, api.now(key)), 'it has settled')
      },
      running: () => check(caption, command.exitCode === undefined, 'the command has ended'),
      lost: () =>
        check(
          caption,
          since(key).some(({ object }) => hasFailed(object)),
          'it has not failed',
        ),
      refused: unjudged,
      broken: unjudged,
      continued: unjudged,
      scheduled: unjudged,
      done: unjudged,
    })()
    if (state !== 'done') return
    check(caption, !outcome.problem || outcome.title.includes('warning'), 'Problems has a finding')

    for (const key of api.keys().filter((each) => workloadKinds.test(each))) {
      const versions = since(key)
      const written = versions.findLastIndex((each) => each.commandId === command.id && changesSpec(each))
      const hasSettled = versions.slice(written).some(({ object }) => isSettled(key, object))
      if (written >= 0) check(caption, hasSettled, `${key} has not been rolled out`)
    }
    for (const node of this.brokenNodes)
      if (command.origin === 'fault' && command.title.includes(node)) check(caption, false, `${node} is still broken`)
    for (const [, gone = '', named = ''] of caption.matchAll(outcomeClaims.gone)) {
      const keys = api.named(named).filter((key) => shortKind(key.split('/')[0]!).toLowerCase() === gone.toLowerCase())
      // A static pod's mirror stays while the API cannot be written.
      if (keys.some((key) => api.now(key)?.metadata.annotations?.['kubernetes.io/config.mirror'])) continue
      const wasDeleted = keys.flatMap(since).some(({ object }) => !object)
      check(caption, wasDeleted, 'it was not deleted')
    }
    for (const [, named = '', image] of caption.matchAll(outcomeClaims.runs)) {
      const pods = api.keys().filter((key) => key.startsWith('Pod/') && key.split('/')[2]!.startsWith(`${named}-`))
      const hasRun = ({ object }: Version): boolean =>
        object?.status?.phase === 'Running' && JSON.stringify(object.spec).includes(`"image":"${image}"`)
      check(caption, pods.flatMap(since).some(hasRun), 'no pod has run that image')
    }
  }

  #judgeReplicas({ outcome: { title, sentence } }: Story, command: CommandSummary, check: Check): void {
    const caption = `${title}. ${sentence}`
    for (const [, named = '', ready] of caption.matchAll(outcomeClaims.ready)) {
      const workloads = this.#api.named(named).filter((key) => workloadKinds.test(key))
      const versions = workloads.flatMap((key) => this.#api.of(key)).filter(({ time }) => time >= command.startedAt)
      const counts = versions.map(({ object }) => object?.status?.readyReplicas ?? 0)
      if (workloads.length > 0)
        check(caption, counts.includes(Number(ready)), `it had ${[...new Set(counts)].join(', ')}`)
    }
  }
}

const wordsOf = (story: Story): string =>
  [`${story.outcome.title}.`, ...[story.outcome, ...allChapters(story)].map(({ sentence }) => sentence)].join(' ')

const isWriting = ({ origin, changed, argv }: CommandSummary): boolean =>
  origin !== 'command' || changed || (argv?.[0]?.endsWith('systemctl') ?? false)

/** Of an object that no controller owns. */
const changesSpec = ({ object, previous }: Version): boolean =>
  !!object &&
  !object.metadata.ownerReferences?.length &&
  (!previous || object.metadata.generation !== previous.metadata.generation)
