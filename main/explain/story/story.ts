import type { StoryQuery } from '../../../preload/contract/history.ts'
import { allChapters, commandStepKey, type Chapter, type Story } from '../../../preload/contract/story.ts'
import { prose } from '../../text/marked-text.ts'
import { perObject } from '../objects/memo.ts'
import { componentsByKind, type History } from '../observer/history/history.ts'
import { select, type Selection } from '../observer/history/selection.ts'
import { commandName } from './acts/phrases.ts'
import { boardOf } from './board/board.ts'
import { eventsOf, foldedOf } from './folded.ts'
import { longWaits } from './outcome/explanation.ts'
import { storyOutcomeOf } from './outcome/story-outcome.ts'
import type { Snapshots } from './outcome/findings.ts'
import { requestCourses } from './outcome/requests.ts'
import { reasonText } from './share/caption.ts'
import { asideText } from './words/aside.ts'
import { chaptersOf } from './words/chapters/chapters.ts'
import { withCommand } from './words/chapters/command.ts'
import { roomOf, type Room } from './words/chapters/fit.ts'
import { wordedOutcome } from './words/outcome.ts'
import { nameShortener } from './words/short-names.ts'
import { callPathsOf, tellCall } from './call/call-story.ts'

/** A longer story tells only its last chapters, and is marked as partial. */
const sectionsMax = 60
const podsMax = 300
/** What the panel shows at once, with the heading and the outcome. */
const panel: Room = { words: 112, chapters: 6 }
const adviceWords = 6
const countdownWords = 8
/** For what the reader has asked to see. */
const page: Room = { words: 260, chapters: 12 }

/** It is kept with the selection, because a story's events are cached by the selection's identity. */
const withoutTraffic = perObject((selection: Selection): Selection => ({
  ...selection,
  records: selection.records.filter(({ kind }) => kind !== 'connection' && kind !== 'lookup'),
}))

/** Tells a subject as an outcome, the chapters that led to it, and what else happened. */
export function tellStory(history: History, query: StoryQuery, snapshots?: Snapshots): Story {
  const { subject, at = Infinity } = query
  const selection = select(history, subject, at)
  const command = subject.type === 'command' ? history.commands.get(subject.id) : undefined
  const paths = callPathsOf(command, selection.records, at)
  if (!command || paths.length === 0) return tellRecords(history, selection, query, snapshots)

  const call = tellCall(command, paths, selection.records, query, snapshots)
  const rest = tellRecords(history, withoutTraffic(selection), { ...query, board: false })
  // The command's own step opens the story. How it reached its pod stands beside the call.
  const opening = rest.chapters[0]?.steps.filter(({ key }) => key === commandStepKey) ?? []
  const beside = allChapters(rest)
    .map((chapter) => ({ ...chapter, steps: chapter.steps.filter((step) => !opening.includes(step)) }))
    .filter(({ steps }) => steps.length > 0)
  const [first, ...later] = call.chapters
  return {
    ...rest,
    ...call,
    chapters: first ? [{ ...first, steps: [...opening, ...first.steps] }, ...later] : rest.chapters,
    also:
      first && beside.length > 0
        ? { summary: prose`how ${commandName(command)} started the program in a pod`, chapters: beside }
        : undefined,
    components: [...command.components],
    watched: [],
    partial: paths.some(({ lastAt }) => lastAt > at),
  }
}

function tellRecords(history: History, selection: Selection, query: StoryQuery, snapshots?: Snapshots): Story {
  const { subject, at = Infinity, deltas, diagnoses = true, everyStep = false } = query
  const { commands, store } = history
  const { records, lead } = selection
  const command = subject.type === 'command' ? commands.get(subject.id) : undefined

  const events = eventsOf(selection)
  const outcome = storyOutcomeOf({
    history,
    selection,
    events,
    command,
    at,
    snapshots,
    isDiagnosed: diagnoses && at === Infinity,
  })
  const { path, aside } = foldedOf(history, selection, outcome, everyStep)

  const start = command?.startedAt ?? records[0]?.time ?? 0
  const now = Math.min(at, history.now())
  const requests = command && snapshots ? requestCourses(outcome, path, { from: start, until: now }, snapshots) : []
  const { outcome: worded, cited } = wordedOutcome(outcome, requests, diagnoses)
  const { ended } = worded
  const summary = aside.length > 0 ? asideText(aside, outcome) : ''

  const reserved = (worded.problem ? adviceWords : 0) + (worded.type === 'waiting' ? countdownWords : 0)
  const episodes = new Set(path.map(({ parts }) => parts[0]!.episode)).size
  const own = {
    words: panel.words - reserved - roomOf(prose`${worded.title} ${reasonText(worded)} ${summary}`),
    chapters: panel.chapters,
  }
  const panelRoom = command ? own : { words: panel.words * episodes, chapters: panel.chapters * episodes }
  const room = everyStep ? page : panelRoom
  const important = { cited, openDecisions: new Set(outcome.openDecisions), longWaits: longWaits(events) }
  const options = { ...important, lead, start, everyStep, hasDeltas: deltas }
  const main = chaptersOf(path.slice(-sectionsMax), { ...options, room })
  const beside = chaptersOf(aside.slice(-sectionsMax), { ...options, room: page })

  const pods = [...new Set(records.flatMap(({ objects }) => objects))].filter((key) => key.startsWith('Pod/'))
  const shorten = nameShortener(pods, outcome)
  const shortened = ({ chapter }: { chapter: Chapter }): Chapter => ({
    ...chapter,
    sentence: shorten(chapter.sentence),
  })
  const chapters =
    command?.origin === 'command' ? withCommand(main.map(shortened), command, selection, at) : main.map(shortened)
  const folded = new Map(main.map((each) => [each.chapter.key, each]))
  const drawn = {
    chapters,
    folded,
    outcome,
    start,
    now,
    requests,
    isOfObject: !command,
    diagnoses,
    aside,
    summary,
  }
  return {
    chapters,
    ...(beside.length > 0 && { also: { summary, chapters: beside.map(shortened) } }),
    ...(query.board && snapshots && { board: boardOf(drawn, store, snapshots.versions) }),
    outcome: {
      ...worded,
      title: shorten(worded.title),
      sentence: shorten(worded.sentence),
      ...(ended && { ended: { ...ended, label: shorten(ended.label), sentence: shorten(ended.sentence) } }),
    },
    watched: outcome.watched,
    components: [...new Set(records.flatMap(({ kind }) => componentsByKind[kind] ?? []))],
    lead,
    pods: pods.slice(0, podsMax),
    partial: selection.partial || Math.max(path.length, aside.length) > sectionsMax,
  }
}
