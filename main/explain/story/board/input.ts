import type { Chapter } from '../../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Prose } from '../../../text/marked-text.ts'
import type { Section } from '../fold/outline.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import type { RequestCourse } from '../outcome/requests.ts'

export interface BoardInput {
  readonly chapters: readonly Chapter[]
  /** By chapter. One that only tells of the command has none. */
  readonly folded: ReadonlyMap<string, Section>
  /** What happened beside the path, and its summary. */
  readonly aside: readonly Section[]
  readonly summary: Prose
  readonly outcome: StoryOutcome
  readonly lead: ObjectKey | undefined
  readonly start: number
  readonly now: number
  readonly requests: readonly RequestCourse[]
  readonly isOfObject: boolean
  /** Whether the picture may say why something fails or waits. */
  readonly diagnoses: boolean
}
