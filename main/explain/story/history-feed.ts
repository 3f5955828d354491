import type {
  CommandSummary,
  KeyList,
  KeyQuery,
  RecordList,
  RecordQuery,
  ShownStory,
  StoryQuery,
  Subject,
  WorkQuery,
} from '../../../preload/contract/history.ts'
import type { ComponentWork } from '../../../preload/contract/work.ts'
import { mayHoldWork } from './work/deeds.ts'
import { wordsText } from './share/command-text.ts'
import { workOf } from './work/work.ts'
import { tellStory } from '../story/story.ts'
import type { History } from '../observer/history/history.ts'
import type { StoredRecord } from '../observer/history/record-store.ts'
import { commandsOf, queryRecords } from '../observer/history/selection.ts'
import { sendChanges } from '../observer/polling/send-changes.ts'
import { queryKeys } from '../observer/feeds/etcd-keys.ts'
import type { Recorders } from '../observer/recording/recorders.ts'
import type { KnownSecrets } from '../observer/feeds/known-secrets.ts'
import { maskedArguments } from '../../../preload/contract/secret-values.ts'
import { mask as maskText, type TextMask } from '../../api/machinery/masking/text-mask.ts'
import type { Snapshots } from '../story/outcome/findings.ts'
import type { Poller } from '../observer/polling/poller.node.ts'
import { maskedData } from '../objects/secret-mask.ts'
import { mapSteps, type StoryStep } from '../../../preload/contract/story.ts'

type Emit<T> = (value: T) => void

/** What leaves for the window is masked here, so that the code that tells it need not. */
export interface MaskedHistory {
  readonly history: History
  readonly secrets: KnownSecrets
}

const argvOf = ({ history }: MaskedHistory, subject: Subject): readonly string[] | undefined =>
  subject.type === 'command' ? history.commands.get(subject.id)?.start?.argv : undefined

/** A command that fails stores nothing, and its error may repeat what it was given. */
export function maskFor({ history, secrets }: MaskedHistory, subject: Subject | undefined): TextMask {
  const typed = (subject ? commandsOf(history, subject) : []).flatMap(({ start }) => (start ? [start.argv] : []))
  return secrets.mask(typed.length > 0 ? typed : undefined)
}

/** The window only compares `line` with the terminal's rows. */
function maskedCommand(
  { argv, typed, title, invocation, happenings, ...others }: CommandSummary,
  masked: TextMask,
): CommandSummary {
  const words = argv && maskedArguments(argv).map(masked)
  // Quotes can split a secret so that no mask finds it in the typed text. So that text needs words without any.
  const isPlain = words?.every((word, index) => word === argv?.[index])
  const showsTyped = typed && words && isPlain && typed !== wordsText(words) && masked(typed) === typed
  return {
    ...others,
    title: masked(title),
    invocation: invocation && maskedData(invocation, masked),
    ...(happenings && { happenings: happenings.map((each) => ({ ...each, title: masked(each.title) })) }),
    ...(words && { argv: words }),
    ...(showsTyped && { typed }),
  }
}

/** Masking is slow, so `isWanted` chooses first. */
export function shownCommands(
  { history, secrets }: MaskedHistory,
  isWanted: (command: CommandSummary) => boolean = () => true,
): CommandSummary[] {
  const mask = secrets.mask()
  return history.commands.list().flatMap((each) => (isWanted(each) ? maskedCommand(each, mask) : []))
}

export function shownCommand({ history, secrets }: MaskedHistory, id: string | undefined): CommandSummary | undefined {
  const command = id === undefined ? undefined : history.commands.get(id)
  return command && maskedCommand(command.summary(), secrets.mask())
}

export function shownStory(source: MaskedHistory, query: StoryQuery, snapshots?: Snapshots): ShownStory {
  const mask = maskFor(source, query.subject)
  const told = tellStory(source.history, query, snapshots)
  // A step's key goes into the route, and has to stay the same when the values are shown.
  const keyed = <T extends StoryStep>(step: T): T => ({ ...step, key: mask(step.key) })
  const story = mapSteps(told, keyed)
  const masked = maskedData(story, mask)
  const argv = argvOf(source, query.subject)
  const hasSecretWords = argv && maskedArguments(argv).some((word, index) => mask(word) !== argv[index])
  if (masked === story && !hasSecretWords) return story
  return { ...(query.showSecrets ? { ...story, argv } : mapSteps(masked, withoutMaskedCommand)), hasSecrets: true }
}

/** A command with a mask in it would not work, so it is offered only with the secret values. */
const withoutMaskedCommand = <T extends StoryStep>(step: T): T =>
  step.leads?.command?.includes(maskText) ? { ...step, leads: { ...step.leads, command: undefined } } : step

export const shownRecords = (source: MaskedHistory, query: RecordQuery): RecordList =>
  maskedData(queryRecords(source.history, query), maskFor(source, query.subject))

export const listenCommands = (source: MaskedHistory, emit: Emit<readonly CommandSummary[]>): (() => void) =>
  listenCommand(source.history, () => shownCommands(source), emit)

/** Sends a value that can change when a command starts, ends or gets an answer. */
export function listenCommand<T>({ commands }: History, read: () => T, emit: Emit<T>): () => void {
  const { poke, stop } = sendChanges(250, read, emit)
  commands.listeners.add(poke)
  return () => {
    stop()
    commands.listeners.delete(poke)
  }
}

export function listenRecords(source: MaskedHistory, query: RecordQuery, emit: Emit<RecordList>): () => void {
  const { history } = source
  const { poke, stop } = sendChanges(300, () => shownRecords(source, query), emit)
  // A request's watchers, and the loops that it wakes, follow its record.
  const isRelated = (record: StoredRecord): boolean =>
    query.subject ? mayConcern(history, record, query.subject) : query.kinds.includes(record.kind)
  return onRecords(history, query.at, isRelated, poke, stop)
}

export function listenWork(source: MaskedHistory, query: WorkQuery, emit: Emit<ComponentWork>): () => void {
  const { history } = source
  let isIdle = true
  function read(): ComponentWork {
    const work = workOf(history, query)
    isIdle = work.groups.length === 0
    return maskedData(work, maskFor(source, query.subject))
  }
  const { poke, stop } = sendChanges(500, read, emit)
  // Only an idle component names its last work, which any other command can become.
  const isRelated = (record: StoredRecord): boolean =>
    (isIdle && record.command !== undefined && mayHoldWork(query.component, record)) ||
    (query.subject !== undefined && mayConcern(history, record, query.subject))
  return onRecords(history, query.at, isRelated, poke, stop)
}

type KeySource = MaskedHistory & { readonly recorders: Recorders | undefined }

export const shownKeys = (source: KeySource, query: KeyQuery): KeyList =>
  maskedData(queryKeys(source.history, source.recorders?.etcdHistory.store, query), maskFor(source, query.subject))

export function listenKeys(source: KeySource, query: KeyQuery, emit: Emit<KeyList>): () => void {
  const { poke, stop } = sendChanges(300, () => shownKeys(source, query), emit)
  return onRecords(source.history, query.at, ({ kind }) => kind === 'etcd-write', poke, stop)
}

/** Some findings need time to pass and no record, so a recent story is judged again this often, in lab ms. */
const rejudgeMs = 5_000
const recentMs = 120_000

export function listenStory(
  source: MaskedHistory & { readonly poller: Poller },
  query: StoryQuery,
  snapshots: Snapshots,
  emit: Emit<ShownStory>,
): () => void {
  const { history, poller } = source
  let story: ShownStory | undefined
  let toldAt = 0
  const tell = (): ShownStory => {
    toldAt = history.now()
    return (story = shownStory(source, query, snapshots))
  }
  const { poke, stop } = sendChanges(500, tell, emit)
  const stopPolling = poller.add(() => {
    const command = query.subject.type === 'command' ? history.commands.get(query.subject.id) : undefined
    if (command && toldAt - command.activeAt < recentMs && history.now() - toldAt >= rejudgeMs) poke()
    return false
  })
  // Another story can settle what this one waits for.
  const isAwaited = ({ objects }: StoredRecord): boolean =>
    story?.outcome.state !== 'done' && objects.some((object) => story?.watched.includes(object))
  history.commands.listeners.add(poke)
  const stopAll = (): void => {
    stop()
    stopPolling()
    history.commands.listeners.delete(poke)
  }
  return onRecords(
    history,
    query.at,
    (record) => mayConcern(history, record, query.subject) || isAwaited(record),
    poke,
    stopAll,
  )
}

/** Any object can be owned by the subject. */
function mayConcern({ commands }: History, { command, objects }: StoredRecord, subject: Subject): boolean {
  if (subject.type === 'object') return objects.length > 0
  if (command?.id === subject.id) return true
  return (
    subject.withLine === true && command?.lineId !== undefined && command.lineId === commands.get(subject.id)?.lineId
  )
}

function onRecords(
  history: History,
  at: number | undefined,
  matches: (record: StoredRecord) => boolean,
  poke: () => void,
  stop: () => void,
): () => void {
  const listener = (record: StoredRecord): void => {
    if (record.time <= (at ?? Infinity) && matches(record)) poke()
  }
  history.listeners.add(listener)
  return () => {
    stop()
    history.listeners.delete(listener)
  }
}
