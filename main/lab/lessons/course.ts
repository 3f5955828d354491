import { existsSync, realpathSync } from 'node:fs'
import { basename, join } from 'node:path'
import * as v from 'valibot'
import type { Course, CourseItem } from '../../../preload/contract/lessons.ts'
import { findLessons } from './catalogue.ts'
import { readIndex } from './index-file.ts'
import { LessonFolder } from './lesson-folder.ts'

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

const has = (folder: string, file: string): boolean => existsSync(join(folder, file))

/** A folder of lessons, in the order of its `structure.json` or else by name. Undefined for anything else. */
export function readCourse(path: string, isCompleted: (id: string) => boolean): Course | undefined {
  if (has(path, 'index.json')) return undefined
  const listed = has(path, 'structure.json')
  const folder = new LessonFolder(path, 'structure.json')
  const course: Structure = listed ? folder.json(structure) : { items: subfoldersWithLessons(path) }
  if (!listed && course.items.length === 0) return undefined
  const items = course.items.map((item, index): CourseItem => {
    const itemFolder = join(path, item.path)
    const entry = { folder: itemFolder, isCourse: !has(itemFolder, 'index.json'), completed: isCompleted(itemFolder) }
    try {
      folder.inField(`items[${index}].path`, () => {
        if (folder.resolve(item.path) === realpathSync(path)) throw new Error('names the course itself')
      })
      const own = describe(itemFolder)
      return { ...entry, title: item.title ?? own.title, description: item.description ?? own.description }
    } catch (error) {
      return { ...entry, title: item.title ?? item.path, description: '', error: (error as Error).message }
    }
  })
  return { folder: path, title: course.title ?? basename(path), description: course.description ?? '', items }
}

function subfoldersWithLessons(path: string): Structure['items'] {
  const names = new Set(findLessons(path).map((lesson) => lesson.split('/')[1]!))
  return [...names].slice(0, itemsMax).map((name) => ({ path: name }))
}

function describe(path: string): { title: string; description: string } {
  if (has(path, 'index.json')) return readIndex(new LessonFolder(path))
  const own = has(path, 'structure.json') ? new LessonFolder(path, 'structure.json').json(structure) : undefined
  return { title: own?.title ?? basename(path), description: own?.description ?? '' }
}
