import type { CardOverview } from '../../../preload/contract/cards.ts'
import { quizRoute, type QuizCounts } from '../../../preload/contract/quiz.ts'
import { partOf, planPath, requiredLessonsOn, type LearnPart, type StudyPlan } from '../../../preload/contract/study.ts'
import { tally } from './format.ts'

export const parts: readonly { readonly id: LearnPart; readonly title: string; readonly heading: string }[] = [
  { id: 'understand', title: 'Understand', heading: 'Understand Kubernetes' },
  { id: 'practise', title: 'Practise', heading: 'Practise in the terminal' },
  { id: planPath, title: 'Exam', heading: 'Prepare for an exam' },
]

/** A page that a part lists. */
export interface LearnPage {
  /** Its route. */
  readonly id: string
  readonly part: LearnPart
  readonly title: string
  readonly about: string
  readonly status?: string
  /** It has a route, but nothing to show. */
  readonly isEmpty?: boolean
}

export function pagesOf({ paths, saved }: StudyPlan, cards: CardOverview | undefined, quiz?: QuizCounts): LearnPage[] {
  return [
    {
      id: 'unfinished',
      part: 'practise',
      title: 'Unfinished lessons',
      about: 'Continue one, or discard it.',
      status: `${saved.length}`,
      isEmpty: saved.length === 0,
    },
    ...paths.map((path) => ({
      id: path.id,
      part: partOf(path),
      title: path.exam ? `${path.title} lessons` : path.title,
      about: path.description.split(/(?<=\.) /)[0] ?? '',
      status: path.error ? 'unavailable' : tally(requiredLessonsOn(path)),
    })),
    {
      id: quizRoute,
      part: 'understand',
      title: 'Check yourself',
      about: 'A quiz on the components and objects, in which each answer can be shown.',
      status: quiz?.due ? `${quiz.due} due` : undefined,
    },
    {
      id: 'cards',
      part: 'practise',
      title: 'Command cards',
      about: 'Short goals, for speed at the prompt.',
      status: cards?.due ? `${cards.due} due` : undefined,
    },
    { id: 'drill', part: 'practise', title: 'Drills', about: 'Two random faults to find and fix.' },
    { id: 'exam', part: planPath, title: 'Mock exams', about: 'Timed tasks, and your past results.' },
    {
      id: 'progress',
      part: planPath,
      title: 'Progress',
      about: 'Each competency’s rating. Save, restore or reset your progress.',
    },
  ]
}
