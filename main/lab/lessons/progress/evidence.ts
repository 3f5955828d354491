import type { LessonSummary } from '../../../../preload/contract/lesson-summary.ts'
import { curricula, type Curriculum } from '../../../../preload/contract/study.ts'
import { mainTopic, topicTitles, type Topic } from '../curriculum/curriculum.ts'
import type { AttemptRecord, Progress } from './progress-file.ts'
import { topicLabel } from './summaries.ts'

/** An attempt that was left sooner, without help or a failure, was only a look at the lesson. */
const seriousSeconds = 120

/** One result that says how well the learner knows some competencies. */
export interface Evidence {
  readonly topics: readonly string[]
  /** Milliseconds since 1970. */
  readonly at: number
  /** From 0, solved without help, to 100. */
  readonly difficulty: number
  /** From 0 to 1. */
  readonly score: number
  /** It is from a beginner's lesson. */
  readonly isEasy?: boolean
  /** It is from work that can show the advanced level: a repair, a procedure or an exam task. */
  readonly isDemanding?: boolean
  /** What happened, as a sentence without its date and full stop. */
  readonly text: string
  /** Absent for an exam's task. */
  readonly lessonId?: string
  /** The ids of the lessons that teach an exam task's lost points. */
  readonly taughtBy?: readonly string[]
  /** Those of `topics` in which an exam task lost its points. It says nothing against the others. Default: all. */
  readonly lostTopics?: readonly string[]
  readonly completed: boolean
  /** `at` is only an upper bound. */
  readonly undated?: boolean
}

export interface ExamEvidence {
  readonly curriculum: Curriculum
  readonly finishedAt: number
  readonly seconds: number
  readonly tasks: readonly {
    readonly title: string
    readonly topics: readonly string[]
    readonly percent: number
    readonly opened: boolean
    readonly lessons?: readonly { readonly id: string }[]
  }[]
}

/** How a command card stands. */
export interface CardStanding {
  readonly topics: readonly string[]
  /** The latest result, if it has been tried. */
  readonly result?: 'passed' | 'missed'
  /** When it was last tried. */
  readonly at?: number
  readonly isDue: boolean
  readonly isEasy?: boolean
}

/** The attempts that say something. Tour lessons give the commands, and one still in progress is no failure. */
export function lessonEvidence(
  progress: Progress,
  lessons: readonly LessonSummary[],
  inProgress: ReadonlySet<string>,
): Evidence[] {
  const byId = new Map(lessons.map((lesson) => [lesson.id, lesson]))
  return Object.entries(progress.lessons).flatMap(([lessonId, entry]): Evidence[] => {
    const listed = byId.get(lessonId)
    const { title = lessonId, kind } = listed ?? entry
    if (kind === 'tour') return []
    const topics = listed ? topicsOf(listed) : (entry.topics ?? [])
    const level = listed?.level
    const about = { topics, lessonId, isEasy: level === 'beginner', isDemanding: isDemanding({ kind, level }) }
    const results = entry.attempts.flatMap((attempt, index) => {
      const isOpen = inProgress.has(lessonId) && index === entry.attempts.length - 1
      const outcome = outcomeOf(attempt, `“${title}”`, isOpen)
      if (!outcome) return []
      const { updatedAt: at, completed } = attempt
      return [{ ...outcome, ...about, score: 1 - outcome.difficulty / 100, at, completed }]
    })
    if (results.length > 0 || !entry.completed) return results
    const migrated = { difficulty: 0, score: 1, text: `You completed “${title}”`, completed: true, undated: true }
    return [{ ...migrated, ...about, at: progress.migratedAt ?? 0 }]
  })
}

/** A repair or an incident that is not for beginners, or an advanced task, which is a procedure of several steps. */
export function isDemanding({ kind = '', level }: { kind?: string; level?: LessonSummary['level'] }): boolean {
  return ['repair', 'incident'].includes(kind) ? level !== 'beginner' : kind !== 'tour' && level === 'advanced'
}

/** A task that was never opened shows a lack of time, not of knowledge. */
export function examEvidence(exams: readonly ExamEvidence[], catalogue: readonly LessonSummary[] = []): Evidence[] {
  const topicsByLesson = new Map(catalogue.map((lesson) => [lesson.id, topicsOf(lesson)]))
  return exams.flatMap(({ finishedAt, tasks }) =>
    tasks
      .filter(({ opened }) => opened)
      .map(({ title, topics, percent, lessons }) => ({
        topics,
        isDemanding: true,
        taughtBy: lessons?.map(({ id }) => id),
        lostTopics:
          percent > 0 && lessons?.length
            ? lessons.flatMap(({ id }) => nearestTopics(topics, topicsByLesson.get(id)))
            : undefined,
        at: finishedAt,
        difficulty: percent >= 100 ? 0 : 100 - percent * 0.7,
        score: percent / 100,
        text: `You scored ${Math.round(percent)}% on the exam task “${title}”`,
        completed: percent >= 100,
      })),
  )
}

/** Picks one of a task's topics in each curriculum: the first that a lost point's lesson has, or else the main one. */
function nearestTopics(ofTask: readonly string[], ofLesson: readonly string[] = []): string[] {
  const bestFirst = [...ofLesson.filter((topic) => ofTask.includes(topic)), ...ofTask]
  return Object.keys(curricula).flatMap((curriculum) => mainTopic(bestFirst, curriculum) || [])
}

const topicsByLabel = new Map((Object.keys(topicTitles) as Topic[]).map((topic) => [topicLabel(topic), topic]))

/** In the lesson's order, so its main subject comes first. */
export function topicsOf({ topics }: LessonSummary): Topic[] {
  return topics.flatMap((label) => topicsByLabel.get(label) ?? [])
}

function outcomeOf(
  { completed, seconds, skippedSteps, failedChecks, hints, solutions }: AttemptRecord,
  title: string,
  isOpen: boolean,
): Pick<Evidence, 'difficulty' | 'text'> | undefined {
  if (!completed && skippedSteps > 0)
    return { difficulty: 75, text: `You skipped ${some(skippedSteps, 'step')} of ${title}` }
  const wasTried = seconds >= seriousSeconds || failedChecks + hints + solutions > 0
  if (!completed && !isOpen) return wasTried ? { difficulty: 70, text: `You left ${title} unsolved` } : undefined
  if (solutions > 0) return { difficulty: 60, text: `You opened the solution of ${title}` }
  if (hints > 0)
    return { difficulty: Math.min(20 + 10 * hints, 50), text: `You used ${some(hints, 'hint')} in ${title}` }
  // One failed check is often only a pod that is not ready yet.
  if (failedChecks > 1)
    return {
      difficulty: Math.min(20 + 5 * failedChecks, 50),
      text: `The check failed ${failedChecks} times in ${title}`,
    }
  return completed ? { difficulty: 0, text: `You solved ${title} without help` } : undefined
}

function some(count: number, noun: string): string {
  return count === 1 ? `a ${noun}` : `${count} ${noun}s`
}
