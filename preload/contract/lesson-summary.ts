export const lessonKinds = ['tour', 'task', 'repair', 'incident', 'exam'] as const

/** A lesson that teaches shows the findings about the learner's mistakes, and one that tests hides them. */
export const lessonPurposes = ['teach', 'test'] as const
export type LessonPurpose = (typeof lessonPurposes)[number]

export const lessonPresentations = ['steps', 'guide'] as const
/** A question's demonstration is built in code, so `index.json` cannot name that one. */
export type LessonPresentation = (typeof lessonPresentations)[number] | 'demonstration'
export const lessonLevels = ['beginner', 'intermediate', 'advanced'] as const

/** The features of `hosts.ts` that a lesson can depend on. */
export const lessonNeeds = ['downloads', 'hostPorts', 'hostShell', 'rehearsals'] as const
export type LessonNeed = (typeof lessonNeeds)[number]

/** An incident's result. Fewer lost requests are better. */
export interface IncidentScore {
  readonly lost: number
  readonly requests: number
}

export interface LessonLink {
  readonly id: string
  readonly title: string
}

export interface LessonSummary {
  readonly id: string
  readonly title: string
  readonly description: string
  readonly kind?: (typeof lessonKinds)[number]
  /** Such as `CKA: RBAC`. */
  readonly topics: readonly string[]
  readonly level?: (typeof lessonLevels)[number]
  readonly minutes?: number
  /** Ids of the lessons to take first. */
  readonly prerequisites: readonly string[]
  readonly keywords: readonly string[]
  readonly checkedSteps: number
  /** The steps passed in the best attempt. */
  readonly passedSteps: number
  readonly completed: boolean
  readonly bestScore?: IncidentScore
  /** Why a course's lesson cannot be opened. */
  readonly error?: string
  /** Why this host cannot run it. */
  readonly unavailable?: string
}
