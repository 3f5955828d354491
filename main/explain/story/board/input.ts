import type { Chapter } from '../../../../preload/contract/story.ts'
import type { Prose } from '../../../text/marked-text.ts'
import type { StoryEvent } from '../acts/event.ts'
import type { Section } from '../fold/outline.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import type { RequestCourse } from '../outcome/requests.ts'

export interface ChapterEvents {
  readonly section: Section
  /** For each line of the chapter's text, the event whose object that line names first. */
  readonly told: readonly StoryEvent[]
}

export interface BoardInput {
  readonly chapters: readonly Chapter[]
  /** By chapter. One that only tells of the command has none. */
  readonly folded: ReadonlyMap<string, ChapterEvents>
  /** What happened beside the path, and its summary. */
  readonly aside: readonly Section[]
  readonly summary: Prose
  readonly outcome: StoryOutcome
  readonly start: number
  readonly now: number
  readonly requests: readonly RequestCourse[]
  readonly isOfObject: boolean
  /** Whether the picture may say why something fails or waits. */
  readonly diagnoses: boolean
}
