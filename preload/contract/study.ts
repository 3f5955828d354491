import type { RoundOptions } from './cards.ts'
import type { ExamOptions } from './exam.ts'
import type { LessonSummary } from './lesson-summary.ts'

/** How many unfinished lessons keep their clusters. */
export const savedLessonsMax = 5

export type Curriculum = ExamOptions['curriculum']

export const curricula: Readonly<Record<Curriculum, string>> = {
  cka: 'CKA (administrator)',
  ckad: 'CKAD (developer)',
}

/** What each exam is and whom it suits, in the order in which they are offered. */
export const curriculumSummaries: Readonly<Record<Curriculum, string>> = {
  ckad: 'The Certified Kubernetes Application Developer is a hands-on exam for people who build and release applications.',
  cka: 'The Certified Kubernetes Administrator is a hands-on exam for people who install, operate and repair clusters.',
}

/** The path that the others build on. */
export const foundationsPath = 'foundations'

/** The route of the exam plan, and the path of a lesson that was opened from it. */
export const planPath = 'plan'

/** The parts of Learn, by their routes. `exam` is the route of the mock exams. */
export type LearnPart = 'understand' | 'practise' | typeof planPath

export type Level = NonNullable<LessonSummary['level']>

export interface PathSection {
  readonly title: string
  /** Its lessons are never recommended, and the path is complete without them. */
  readonly optional?: boolean
  readonly lessons: readonly LessonSummary[]
}

/** A competency of a curriculum that a path covers only in part. */
export interface CoveredCompetency {
  readonly title: string
  /** The path's lessons that practise it. */
  readonly lessons: readonly Pick<LessonSummary, 'id' | 'title'>[]
  /** What they leave out, and why. */
  readonly gap?: string
}

export interface Coverage {
  /** Such as `CKS`. */
  readonly curriculum: string
  readonly domains: readonly { readonly title: string; readonly competencies: readonly CoveredCompetency[] }[]
}

/** Lessons in teaching order: a built-in path, or a course folder. */
export interface StudyPath {
  /** A course's id is its folder. */
  readonly id: string
  readonly title: string
  readonly description: string
  readonly isCourse: boolean
  /** The exam that it prepares for. */
  readonly exam?: Curriculum
  readonly sections: readonly PathSection[]
  readonly coverage?: Coverage
  /** Why a course cannot be read. */
  readonly error?: string
}

export function lessonsOn({ sections }: StudyPath): LessonSummary[] {
  return sections.flatMap(({ lessons }) => lessons)
}

export function requiredLessonsOn({ sections }: StudyPath): LessonSummary[] {
  return sections.flatMap(({ optional, lessons }) =>
    optional ? [] : lessons.filter(({ unavailable }) => !unavailable),
  )
}

export function partOf({ isCourse, exam, coverage }: StudyPath): LearnPart {
  return isCourse || exam || coverage ? 'practise' : 'understand'
}

/** The path of short answers. It has no order, so it never becomes the learner's path. */
export const questionsPath = 'questions'

export interface NextLesson {
  readonly path: Pick<StudyPath, 'id' | 'title' | 'isCourse' | 'exam'>
  /** Absent when the rest of the path is complete. */
  readonly lesson?: LessonSummary
  /** Lessons that go deeper into the subject of the open one. */
  readonly related?: readonly LessonSummary[]
}

/** An unfinished lesson whose cluster is kept. */
export interface SavedLesson {
  readonly id: string
  readonly title: string
  /** The page, such as `Step 2 of 3`. */
  readonly label: string
  /** Milliseconds since 1970. */
  readonly savedAt: number
}

export interface Competency {
  /** Such as `cka/rbac`. */
  readonly topic: string
  readonly title: string
  readonly status: 'new' | 'started' | 'weak' | 'due' | 'strong'
  /** The evidence for the status, as a sentence. */
  readonly reason: string
  readonly completedLessons: number
  readonly lessonCount: number
  /** The cards that were passed at their latest try. */
  readonly knownCards: number
  readonly cardCount: number
  /** A lesson that the learner is ready for: one that practises it, or else one that `leadsTo` such a lesson. */
  readonly lesson?: Pick<LessonSummary, 'id' | 'title'> & { readonly leadsTo?: string }
}

export interface DomainProgress {
  readonly title: string
  /** In percent of the exam. */
  readonly weight: number
  /** Absent until there are enough results. */
  readonly level?: Level
  /** Only a solved repair, procedure or exam task is missing for the advanced level. */
  readonly lacksProof?: boolean
  readonly competencies: readonly Competency[]
}

export type Activity =
  | { readonly kind: 'lesson'; readonly id: string; readonly path?: string }
  | { readonly kind: 'cards'; readonly round: Omit<RoundOptions, 'seed'> }
  | { readonly kind: 'drill' | 'exam' | 'quiz' | 'choose-path' }

export interface Recommendation {
  readonly title: string
  readonly reason: string
  readonly minutes?: number
  /** The competency that it is for. */
  readonly topic?: string
  readonly activity: Activity
}

export interface Goal {
  readonly curriculum: Curriculum
  /** The day of the exam, as `YYYY-MM-DD`. Null removes it; if it is absent, the curriculum keeps its date. */
  readonly date?: string | null
}

export interface Pace {
  readonly daysLeft: number
  readonly minutesPerDay: number
  readonly minutesToday: number
  /** Not every lesson fits before the date. */
  readonly isShort: boolean
}

export interface CandidatePlan {
  readonly curriculum: Curriculum
  /** As `YYYY-MM-DD`. It may have passed. */
  readonly date?: string
  /** Absent unless the date is still to come, or is today. */
  readonly pace?: Pace
  readonly nextMock?: { readonly inDays: number; readonly length: ExamOptions['length'] }
  /** Weakest competency first. */
  readonly today: readonly Recommendation[]
}

export interface StudyPlan {
  readonly paths: readonly StudyPath[]
  /** The path from which the learner last opened a lesson. */
  readonly currentPath?: string
  /** The part that the learner last worked in. */
  readonly part: LearnPart
  /** The one step that every part of Learn recommends. */
  readonly next: Recommendation
  /** Absent until the learner has chosen an exam, or taken a mock exam. */
  readonly candidate?: CandidatePlan
  readonly progress: Readonly<Record<Curriculum, readonly DomainProgress[]>>
  readonly saved: readonly SavedLesson[]
  readonly warnings: readonly string[]
}
