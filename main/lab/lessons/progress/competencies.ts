import { lessonLevels, type LessonSummary } from '../../../../preload/contract/lesson-summary.ts'
import type { Competency, Curriculum, DomainProgress, Level } from '../../../../preload/contract/study.ts'
import { domains, mainTopic, type Topic } from '../curriculum/curriculum.ts'
import { assess, exercisesOf, knownCount, type Material, type CompetencyVerdict } from './assessment.ts'
import { isDemanding, topicsOf, type CardStanding, type Evidence } from './evidence.ts'
import { levelOf, observationsOf, scoresHigh, skillOf } from './level.ts'
import { readyLesson, type ReadyLesson } from './prerequisites.ts'
import { topicLabel } from './summaries.ts'

/** A setback in a lesson or an exam, or a review that is due, comes before what is only untested. */
function priorityOf(verdict: CompetencyVerdict, skill: number): number {
  const weakness = 1 - skill
  if (verdict.status === 'due') return weakness + 0.5
  if (!verdict.result) return weakness
  // One lost point lowers the skill too little to come first.
  return Math.max(weakness + 0.25, lostPointLesson(verdict) ? 0.5 + weakness / 2 : 0)
}

export interface Syllabus {
  /** Those that may be recommended, in teaching order. */
  readonly lessons: readonly LessonSummary[]
  /** The ids of the lessons that only Foundations has. */
  readonly basics: ReadonlySet<string>
  /** The ids of those that are on neither Foundations nor the curriculum's own path. */
  readonly elsewhere?: ReadonlySet<string>
}

/** A competency that is not solid. */
export interface Gap extends Pick<Competency, 'topic' | 'title'>, CompetencyVerdict {
  readonly domain: Omit<DomainProgress, 'competencies'>
  /** Higher for a weaker competency: 0.5 if nothing is known, and above that if there is evidence against it. */
  readonly priority: number
  /** The lessons that practise it, best first. */
  readonly candidates: readonly LessonSummary[]
  readonly hasCards: boolean
}

/** Where the learner stands in one curriculum. */
export interface Standing {
  readonly domains: readonly DomainProgress[]
  /** Weakest first. */
  readonly gaps: readonly Gap[]
  readonly knowsBasics: boolean
  readonly basics: Syllabus['basics']
  /** In teaching order. */
  readonly byId: ReadonlyMap<string, LessonSummary>
  /** Whether the learner has completed a lesson, or has shown the skill that it teaches. */
  readonly isKnown: (lesson: LessonSummary) => boolean
}

export function standingIn(
  curriculum: Curriculum,
  { lessons, basics, elsewhere }: Syllabus,
  results: { evidence: readonly Evidence[]; cards: readonly CardStanding[]; hasTakenExam: boolean },
  now: number,
): Standing {
  const { evidence, cards, hasTakenExam } = results
  // Of one exam's tasks, the worst counts as the latest.
  const latestFirst = evidence.toSorted((a, b) => b.at - a.at || b.difficulty - a.difficulty)
  const beyondBasics = evidence.filter(({ lessonId = '' }) => !basics.has(lessonId))
  const observations = observationsOf(beyondBasics, cards)
  const rated = domains
    .filter(({ exam }) => exam === curriculum)
    .map(({ title, weight, topics }) => {
      const own = observations.filter((each) => mainTopic(each.topics, curriculum) in topics)
      return { domain: { title, weight, ...levelOf(own) }, topics, skill: skillOf(own, 0.5) }
    })
  const countAt = (level: Level): number => rated.filter(({ domain }) => domain.level === level).length
  const knowsBasics = hasTakenExam || rated.some(({ domain }) => scoresHigh(domain)) || countAt('intermediate') >= 3
  const subjects = new Map(lessons.map((lesson) => [lesson.id, mainTopic(topicsOf(lesson), curriculum)]))
  const isKnown = ({ id, completed, level }: LessonSummary): boolean => {
    const own = rated.find(({ topics }) => (subjects.get(id) ?? '') in topics)?.domain
    if (completed || basics.has(id) || !own) return completed || knowsBasics
    return own.level === 'advanced' || (own.level === 'intermediate' && level === 'beginner')
  }
  const byId = new Map(lessons.map((lesson) => [lesson.id, lesson]))
  const relevant = lessons.filter(({ id }) => !knowsBasics || !basics.has(id))
  const lessonsOwed = ({ taughtBy = [], at }: Evidence): LessonSummary[] =>
    taughtBy.flatMap((id) => {
      const lesson = byId.get(id)
      const isSolvedSince = evidence.some((each) => each.lessonId === id && each.completed && each.at > at)
      // A tour leaves no result, and is not worth taking twice.
      return !lesson || isSolvedSince || (lesson.kind === 'tour' && lesson.completed) ? [] : [lesson]
    })

  const gaps: Gap[] = []
  const progress = rated.map(({ domain, topics, skill }): DomainProgress => {
    const competencies = (Object.entries(topics) as [Topic, string][]).map(([topic, title]): Competency => {
      const concerns = (each: { readonly topics: readonly string[] }): boolean => each.topics.includes(topic)
      const material: Material = {
        lessons: relevant.filter(({ topics }) => topics.includes(topicLabel(topic))),
        results: latestFirst.filter((each) => concerns({ topics: each.lostTopics ?? each.topics })),
        isTried: evidence.some(concerns),
        cards: cards.filter(concerns),
        lessonsOwed,
      }
      const verdict = assess(material, now)
      const { status, reason, lesson: unsolved } = verdict
      const preferences = (lesson: LessonSummary): boolean[] => [
        !elsewhere?.has(lesson.id),
        subjects.get(lesson.id) === topic,
        domain.lacksProof === true && isDemanding(lesson),
      ]
      const candidates = unsolved ? [unsolved] : candidatesOf(material, domain.level, preferences)
      const priority = priorityOf(verdict, skillOf(observations.filter(concerns), skill))
      const hasCards = material.cards.length > 0
      if (status !== 'strong') gaps.push({ ...verdict, topic, title, domain, priority, candidates, hasCards })
      const lesson: ReadyLesson | undefined = lostPointLesson(verdict) ?? readyLesson(candidates, byId, isKnown)
      return {
        ...{ topic, title, status, reason },
        completedLessons: material.lessons.filter(({ completed }) => completed).length,
        lessonCount: material.lessons.length,
        knownCards: knownCount(material.cards),
        cardCount: material.cards.length,
        lesson: lesson && { id: lesson.id, title: lesson.title, leadsTo: lesson.leadsTo },
      }
    })
    return { ...domain, competencies }
  })
  gaps.sort((a, b) => b.priority - a.priority || b.domain.weight - a.domain.weight)
  return { domains: progress, gaps, knowsBasics, basics, byId, isKnown }
}

/** It is offered whatever its prerequisites: the learner has already tried the task. */
export function lostPointLesson({ result, lesson }: CompetencyVerdict): LessonSummary | undefined {
  return result?.taughtBy && lesson
}

/** The unfinished exercises, by `preferences` and then by level. Or else those that needed help, and then the stalest. */
function candidatesOf(
  { lessons, results }: Material,
  level: Level | undefined,
  preferences: (lesson: LessonSummary) => readonly boolean[],
): LessonSummary[] {
  const exercises = exercisesOf(lessons)
  const unfinished = exercises.filter(({ completed }) => !completed)
  const rank = (some: Level = 'beginner'): number => lessonLevels.indexOf(some)
  const distance = (lesson: LessonSummary): number => Math.abs(rank(lesson.level) - rank(level))
  const fit = (lesson: LessonSummary): number => preferences(lesson).reduce((sum, holds) => sum * 2 + Number(holds), 0)
  if (unfinished.length > 0) return unfinished.sort((a, b) => fit(b) - fit(a) || distance(a) - distance(b))
  const lastCleanAt = ({ id }: LessonSummary): number =>
    results.find(({ lessonId, difficulty }) => lessonId === id && difficulty === 0)?.at ?? -1
  return exercises.toSorted((a, b) => lastCleanAt(a) - lastCleanAt(b))
}
