import type { LessonSummary } from '../../../preload/contract/lesson-summary.ts'
import { guideId } from '../../../preload/contract/lessons.ts'
import { phrasings } from '../../shared/search/phrasings.ts'
import type { SearchDocument } from '../../../main/explain/search/search.ts'

export const isQuestion = ({ id }: LessonSummary): boolean => id.startsWith('questions/')

/** What users say around the subject of any lesson. */
const around = 'lesson or exercise to learn, practise, explain and understand how it works, how to use it, example'

export const lessonDocument = ({
  id,
  title,
  keywords,
  description,
  topics,
  kind,
  level,
}: LessonSummary): SearchDocument => ({
  id: `lesson ${id}`,
  name: title,
  phrasings: [...keywords, ...(phrasings.get(id === guideId ? 'guide' : `lesson/${id}`) ?? [])],
  around,
  text: [description, ...topics, kind, level].join('\n'),
})
