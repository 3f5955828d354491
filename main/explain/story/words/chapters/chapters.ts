/** Makes a story's chapters from its sections, in the room that the panel has. */
import { startsContainer } from '../../../../../preload/contract/story-moment.ts'
import type { Chapter, StoryStep } from '../../../../../preload/contract/story.ts'
import { sentencesOf, wordCount } from '../../../../text/sentences.ts'
import { joined, prose, type Prose } from '../../../../text/marked-text.ts'
import { memo } from '../../../objects/memo.ts'
import type { StoryEvent } from '../../acts/event.ts'
import type { Section } from '../../fold/outline.ts'
import { mainEvents } from '../../fold/parts.ts'
import { chapterText, chapterTitle } from './chapter-text.ts'
import { fitted, ranks, type Line, type Room } from './fit.ts'
import { linesOf, untoldLines, type LineOptions } from './lines.ts'
import {
  distinctHops,
  hasEvent,
  isMain,
  stepsOf,
  withDeltas,
  writesOf,
  type StepOptions,
  type WordedStep,
} from './steps.ts'

/** A request can end after the component that it woke has begun. */
const jitterMs = 50

export interface ChapterOptions extends StepOptions, LineOptions {
  readonly room: Room
  readonly hasDeltas: boolean
}

/** A chapter, and the events that it describes. */
export interface WordedChapter {
  readonly chapter: Chapter
  readonly section: Section
  /** For each line of its text, the event whose object that line names first. */
  readonly told: readonly StoryEvent[]
}

interface Draft {
  readonly section: Section
  readonly steps: readonly WordedStep[]
  readonly lines: readonly Line[]
}

/** The caption and the panel ask for the same sections, and wording the steps of a large story is slow. */
const oncePerSection = memo<readonly WordedStep[]>()

function keyOf({ parts: [first], isRepetition }: Section): string {
  const { order, act, record } = mainEvents(first!)[0] ?? first!.events[0]!
  // A machine's records have no spans, so those of one boot have the same order.
  const suffix = act.type === 'noted' ? record.key.replace(/\D+/g, '-') : ''
  return `${isRepetition ? 'r' : 'c'}${order}${suffix}`
}

function stepsOfSection(section: Section, options: StepOptions): readonly WordedStep[] {
  return oncePerSection(section, [], () => {
    const events = section.parts.flatMap((part) => part.events).sort((a, b) => a.order - b.order)
    return stepsOf(events, keyOf(section), options)
  })
}

export function chaptersOf(sections: readonly Section[], options: ChapterOptions): WordedChapter[] {
  const steps = sections.map((section) => stepsOfSection(section, options))
  const allLines = withoutRepeats(withEssentialOpening(linesOf(sections, steps, options)), sections)
  const drafts = withoutRepeatedObstacles(fitted(allLines, options.room.words)).map((lines, index): Draft => ({
    section: sections[index]!,
    steps: steps[index]!,
    lines,
  }))
  const chapters: WordedChapter[] = []
  for (const draft of limitedTo(options.room.chapters, withoutEmpty(drafts)).map(withWholeCounts)) {
    const earliest = chapters.at(-1)?.chapter.time ?? options.start
    const told = draft.lines.flatMap(({ shown }) => shown ?? [])
    chapters.push({ chapter: chapterOf(draft, earliest, options), section: draft.section, told })
  }
  return chapters
}

/** Raises the rank of the story's first line, so that it is never dropped. */
function withEssentialOpening(chapters: readonly (readonly Line[])[]): readonly (readonly Line[])[] {
  const [opening, ...rest] = chapters[0] ?? []
  if (!opening || opening.rank >= ranks.essential) return chapters
  return chapters.with(0, [{ ...opening, rank: ranks.essential }, ...rest])
}

/** Keeps the first line of each topic. An object's story may repeat a topic, once for each command. */
function withoutRepeats(chapters: readonly (readonly Line[])[], sections: readonly Section[]): Line[][] {
  const firsts = new Map<Prose, Line>()
  for (const [index, lines] of chapters.entries())
    for (const line of lines) {
      const key = prose`${episodeOf(sections[index]!)} ${line.topic ?? line.forms[0] ?? ''}`
      if (!firsts.has(key)) firsts.set(key, line)
    }
  const kept = new Set(firsts.values())
  return chapters.map((lines) => lines.filter((line) => kept.has(line)))
}

/** Gives the cause of a row of failed connections once. */
function withoutRepeatedObstacles(chapters: readonly (readonly Line[])[]): Line[][] {
  let lastCause: Prose = ''
  return chapters.map((lines) =>
    lines.map((line) => {
      if (line.events?.[0]?.act.type !== 'blocked') return line
      const [failure, ...rest] = sentencesOf(line.forms[0]!)
      const cause = joined(rest, ' ')
      const isRepeated = cause !== '' && cause === lastCause
      lastCause = cause
      return isRepeated ? { ...line, forms: [prose`${failure} The cause was the same.`] } : line
    }),
  )
}

const episodeOf = ({ parts }: Section): string => parts[0]!.episode

const merged = (first: Draft, next: Draft): Draft => ({
  section: { ...first.section, parts: [...first.section.parts, ...next.section.parts] },
  steps: [...first.steps, ...next.steps],
  lines: [...first.lines, ...next.lines],
})

/** Merges each draft that has no line left into the previous one, where its steps remain. */
function withoutEmpty(drafts: readonly Draft[]): Draft[] {
  const kept: Draft[] = []
  for (const draft of drafts) {
    const previous = draft.lines.length === 0 ? kept.pop() : undefined
    kept.push(previous ? merged(previous, draft) : draft)
  }
  return kept
}

const withWholeCounts = (draft: Draft): Draft => ({
  ...draft,
  lines: [...draft.lines, ...untoldLines(draft.steps, draft.lines)],
})

const weightedWords = ({ lines }: Draft): number =>
  lines.reduce((sum, { forms, rank }) => sum + wordCount(forms[0]!) * (rank + 1), 0)

/** Merges the shortest neighbours until the limit is met. The first chapter and each repetition stay alone. */
function limitedTo(limit: number, drafts: readonly Draft[]): readonly Draft[] {
  if (drafts.length <= limit) return drafts
  const [shortest] = drafts
    .slice(0, -1)
    .map((first, index) => ({ index, first, next: drafts[index + 1]! }))
    .filter(({ index, first, next }) => index > 0 && !first.section.isRepetition && !next.section.isRepetition)
    .filter(({ first, next }) => episodeOf(first.section) === episodeOf(next.section))
    .map((pair) => ({ ...pair, words: weightedWords(pair.first) + weightedWords(pair.next) }))
    .sort((a, b) => a.words - b.words)
  if (!shortest) return drafts
  return limitedTo(limit, drafts.toSpliced(shortest.index, 2, merged(shortest.first, shortest.next)))
}

/** Tells whether a step is about an exit that the chapter ends by starting the container again. */
function isRestarted({ type, about }: StoryStep, steps: Draft['steps']): boolean {
  if (type !== 'exited' && type !== 'decided') return false
  const own = steps.map(({ step }) => step).filter((each) => each.about.some((key) => about.includes(key)))
  const exit = own.findLastIndex((each) => each.type === 'exited')
  return exit >= 0 && own.slice(exit).some(startsContainer)
}

/** `earliest` is the previous chapter's time, because a chapter never begins before the one in front of it. */
function chapterOf({ section, steps, lines }: Draft, earliest: number, { start, hasDeltas }: ChapterOptions): Chapter {
  const { parts, isRepetition } = section
  const leadingEvents = new Set(isRepetition ? parts.flatMap(mainEvents) : mainEvents(parts[0]!))
  const mainSteps = steps.filter(isMain)
  const leading = mainSteps.filter((step) => hasEvent(step, (event) => leadingEvents.has(event)))
  const main = leading[0] ?? steps[0]!
  const shown = mainSteps.length > 0 ? mainSteps : steps
  const firstEvent = [...leadingEvents].find((event) => event.time >= earliest - jitterMs)
  const time = Math.max(earliest, firstEvent?.time ?? earliest)
  const sentence = chapterText(lines) || main.words.sentence
  const nearestRule = shown.find(({ step }) => step.nearestRule)?.step.nearestRule
  const consequences = steps.filter((step) => hasEvent(step, ({ weight }) => weight === 'follows'))
  // A decision has no picture, but the write that reports it has one.
  const pictured = leading.find((each) => each.step.component && (each === main || each.step.type !== 'warning'))
  return {
    ...(pictured ?? main).step,
    title: isRepetition ? 'The same steps repeat' : chapterTitle(main, leading),
    sentence,
    actor: isRepetition ? 'several components' : main.step.actor,
    key: keyOf(section),
    about: [...new Set(shown.flatMap(({ step }) => step.about))],
    time,
    offsetMs: time - start,
    until: Math.max(time, ...shown.map(({ step }) => step.until)),
    failed: (leading.length > 0 ? leading : shown).some(({ step }) => step.failed && !isRestarted(step, steps)),
    isDiagnosis: lines.length > 0 ? lines.some(({ isDiagnosis }) => isDiagnosis) : main.step.isDiagnosis,
    hops: distinctHops([...shown, ...consequences].flatMap(({ step }) => step.hops)),
    ...(nearestRule && { nearestRule }),
    deltas: [],
    ...(hasDeltas && { writes: writesOf(parts.flatMap(({ events }) => events)) }),
    steps: steps.map((step) => (hasDeltas ? withDeltas(step) : step.step)),
  }
}
