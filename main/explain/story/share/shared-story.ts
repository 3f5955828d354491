/** All that a shared file may hold. The formats read nothing else, so every text in them has been scrubbed. */
import type { Upcoming } from '../storyboard/upcoming.ts'
import { maskedArguments } from '../../../../preload/contract/secret-values.ts'
import type { Story } from '../../../../preload/contract/story.ts'
import type { Storyboard } from '../../../../preload/contract/storyboard.ts'
import { reasonText } from './caption.ts'
import { wordsText } from './command-text.ts'
import { scrubber, scrubMarked } from './scrub.ts'
import type { CallPicture } from '../../../../preload/contract/call-picture.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { paragraph } from '../../../text/sentences.ts'

export interface Caption {
  /** The chapter's, which the board's marks name. No file holds it. */
  readonly key: string
  readonly sentence: Prose
  readonly failed: boolean
}

export interface SharedStory {
  readonly heading: Prose
  /** The command, the fault or the object. */
  readonly subject: string
  /** May be empty. */
  readonly summary: Prose
  readonly captions: readonly Caption[]
  /** The line `Also: …`, or empty. A file has none of its chapters. */
  readonly also: Prose
  /** Absent if it has no rows. */
  readonly board: Storyboard | undefined
  /** In place of `board`. */
  readonly call?: CallPicture | undefined
  readonly upcoming: Upcoming | undefined
}

interface Context {
  /** Where the computer keeps the lab. */
  readonly labFolder?: string | undefined
  /** What a timer will do next. */
  readonly upcoming?: Upcoming | undefined
}

export const credit = 'Simulated with Orrery'
const partialNote = 'Part of this story was dropped, so steps may be missing and counts low.'
/** They join the board's parts, and are not drawn. */
const identifiers: ReadonlySet<string> = new Set(['key', 'row', 'chapter'])

/** `subject` is a command's words, or a title. */
export function sharedSubject(subject: readonly string[] | string, labFolder?: string): string {
  const text = scrubber(labFolder)
  return typeof subject === 'string' ? text(subject) : wordsText(maskedArguments(subject).map(text))
}

export function sharedStory(
  story: Story,
  subject: readonly string[] | string,
  { labFolder, upcoming }: Context = {},
): SharedStory {
  const { outcome, chapters, also, board, partial, call } = story
  const text = scrubber(labFolder, call !== undefined)
  const marked = (sentence: Prose): Prose => scrubMarked(sentence, text)
  const isRepeated = call && (call.ways.length > 1 || call.ways[0]?.count !== 1)
  const ways = isRepeated
    ? call.ways.map(({ title, count }, at) => `${count} × ${title}${at === call.way ? ' (shown)' : ''}`)
    : []
  const picture = call?.picture && { ...call.picture, notes: [...call.picture.notes, ...ways] }
  const scrubbed = (name: string, value: unknown): unknown =>
    typeof value === 'string' && !identifiers.has(name) ? text(value) : value
  return {
    heading: marked(outcome.title),
    subject: sharedSubject(subject, labFolder),
    summary: paragraph(marked(reasonText(outcome)), partial && partialNote),
    captions: chapters.map(({ key, sentence, failed }) => ({ key, sentence: marked(sentence), failed })),
    also: also ? prose`Also: ${marked(also.summary)}` : '',
    board: board?.rows.length ? (JSON.parse(JSON.stringify(board), scrubbed) as Storyboard) : undefined,
    call: picture && (JSON.parse(JSON.stringify(picture), scrubbed) as CallPicture),
    upcoming: upcoming && { ...upcoming, state: text(upcoming.state) },
  }
}

export function fileStem({ subject }: SharedStory): string {
  const words = subject.toLowerCase().match(/[a-z\d]+/g) ?? []
  return ['story', ...words.slice(0, 5)].join('-').slice(0, 80)
}
