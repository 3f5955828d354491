import type { Lesson } from '../format/lesson.ts'
import { variantsOf } from '../format/parameters.ts'
import { clusterNames, inCluster } from '../format/exam-hosts.ts'
import { atLevel, hasLevels } from '../format/exam-levels.ts'

export interface TestedVariants {
  /** Between them they use every parameter's values, and both namings of an exam task's hosts. */
  readonly full: readonly Lesson[]
  /** An exam task at the standard level, if it differs. Its checks are among the others', so only its solution runs. */
  readonly standard: readonly Lesson[]
}

export function testedVariants(lesson: Lesson): TestedVariants {
  if (lesson.kind !== 'exam') return { full: variantsOf(lesson), standard: [] }
  const renamed = (task: Lesson, index: number): Lesson => inCluster(task, clusterNames[index]!)
  return {
    full: variantsOf(atLevel(lesson, 'hard')).map((task, index) => (index === 0 ? task : renamed(task, index))),
    standard: hasLevels(lesson) ? variantsOf(atLevel(lesson, 'standard')).slice(0, 1).map(renamed) : [],
  }
}
