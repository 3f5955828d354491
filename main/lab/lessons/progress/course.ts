import { realpathSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import * as v from 'valibot'
import type { LessonSummary } from '../../../../preload/contract/lesson-summary.ts'
import type { PathSection, StudyPath } from '../../../../preload/contract/study.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { findLessons } from '../format/catalogue.ts'
import { asOnDisk, hasFile, LessonFolder } from '../format/lesson-folder.ts'
import type { Progress } from './progress-file.ts'
import { brokenSummary, summarize } from './summaries.ts'

/** In a course and the courses inside it. A larger course is refused. */
const itemsMax = 1_000
const text = v.optional(v.string('must be a string'))
const structure = v.object({
  title: text,
  description: text,
  items: v.pipe(
    v.array(v.object({ path: v.string('must be a string'), title: text, description: text }), 'must be a list'),
    v.maxLength(itemsMax, `must have at most ${itemsMax} entries`),
  ),
})
type Structure = v.InferOutput<typeof structure>

/**
 * A folder of lessons as a path, in the order of its `structure.json` or else by name. Each course inside it is a
 * section. Undefined for any other folder.
 */
export function readCourse(root: string, progress: Progress): StudyPath | undefined {
  const course = structureOf(root)
  if (!course) return undefined
  const sections: { title: string; lessons: LessonSummary[] }[] = []
  let count = 0
  const add = (title: string, lesson: LessonSummary): void => {
    if (sections.at(-1)?.title !== title) sections.push({ title, lessons: [] })
    sections.at(-1)!.lessons.push(lesson)
  }
  const walk = (path: string, { items }: Structure, section: string): void => {
    const folder = new LessonFolder(path, 'structure.json')
    if ((count += items.length) > itemsMax) throw new LabUsageError(`${root} has more than ${itemsMax} entries`)
    for (const [index, item] of items.entries()) {
      const id = asOnDisk(join(path, item.path)).replace(/[\\/]$/, '')
      let inner: Structure | undefined
      try {
        folder.inField(`items[${index}].path`, () => {
          if (folder.resolve(item.path) === realpathSync(path)) throw new Error('names the course itself')
        })
        inner = structureOf(id)
        if (!inner) {
          const own = summarize(id, id, progress)
          add(section, { ...own, title: item.title ?? own.title, description: item.description ?? own.description })
        }
      } catch (error) {
        add(section, brokenSummary(id, item.title ?? item.path, (error as Error).message))
      }
      if (inner) walk(id, inner, [section, item.title ?? inner.title ?? basename(id)].filter(Boolean).join(' › '))
    }
  }
  walk(root, course, '')
  return pathOf(root, course.title?.trim() || basename(root), course.description ?? '', sections)
}

/** The remembered courses. One that cannot be read stays listed, with the reason. */
export function listCourses(progress: Progress): StudyPath[] {
  return progress.courses.map(({ folder, title }) => {
    try {
      if (!statSync(folder, { throwIfNoEntry: false })) throw new Error(`${folder} has been moved or deleted`)
      const course = readCourse(folder, progress)
      if (!course) throw new Error(`${folder} no longer holds a course`)
      return course
    } catch (error) {
      return { ...pathOf(folder, title, '', []), error: (error as Error).message }
    }
  })
}

function pathOf(id: string, title: string, description: string, sections: readonly PathSection[]): StudyPath {
  return { id, title, description, isCourse: true, sections }
}

function structureOf(path: string): Structure | undefined {
  if (hasFile(path, 'index.json') || !statSync(path, { throwIfNoEntry: false })?.isDirectory()) return undefined
  if (hasFile(path, 'structure.json')) return new LessonFolder(path, 'structure.json').json(structure)
  const names = new Set(findLessons(path).map((lesson) => lesson.split('/')[1]!))
  return names.size > 0 ? { items: [...names].map((name) => ({ path: name })) } : undefined
}
