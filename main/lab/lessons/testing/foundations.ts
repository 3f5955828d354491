import { foundationsPath } from '../../../../preload/contract/study.ts'
import { builtInLesson } from '../format/catalogue.ts'
import type { Lesson } from '../format/lesson.ts'
import { readPathsFile } from '../progress/study-paths.ts'

/** The required lessons of Foundations, in order. */
export const foundations: readonly Lesson[] = readPathsFile()
  .find(({ id }) => id === foundationsPath)!
  .sections.flatMap(({ optional, lessons }) => (optional ? [] : lessons))
  .map(builtInLesson)

/** The minute at which a learner begins the lesson, by the estimates of those before it. */
export function startOf(lesson: Lesson): number {
  return foundations.slice(0, foundations.indexOf(lesson)).reduce((sum, { minutes }) => sum + minutes!, 0)
}

export function pagesOf({ intro, steps, finish }: Lesson): (Partial<Lesson['steps'][number]> & { text: string })[] {
  return [intro, ...steps, finish].flatMap((page) => (page?.text ? page : []))
}

/** The commands that a page gives without a Run button. */
export function commandsToType(text: string): string[] {
  const task = text.split('**Your turn.**')[1] ?? ''
  return [...task.matchAll(/```bash\n(.*)\n```$/gm)].map(([, command]) => command!)
}
