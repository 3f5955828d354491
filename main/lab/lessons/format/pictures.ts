import { readFileSync, statSync } from 'node:fs'
import { dirname, extname, join, relative } from 'node:path'
import { LabUsageError } from '../../errors/usage-error.ts'
import { LessonFolder } from './lesson-folder.ts'

export const bytesMax = 5 * 2 ** 20
const types: ReadonlyMap<string, string> = new Map([
  ['.png', 'image/png'],
  ['.jpg', 'image/jpeg'],
  ['.jpeg', 'image/jpeg'],
  ['.gif', 'image/gif'],
  ['.webp', 'image/webp'],
  ['.svg', 'image/svg+xml'],
])

/** A picture that a page names, as a `data:` URL. Scenarios share pictures in the folder above their own. */
export function readPicture(lessonFolder: string, pageFile: string, source: string): string {
  try {
    const name = decodeURIComponent(source.replace(/[?#].*/, ''))
    const root = dirname(lessonFolder)
    const path = new LessonFolder(root).resolve(relative(root, join(lessonFolder, dirname(pageFile), name)))
    const type = types.get(extname(path).toLowerCase())
    const stats = statSync(path)
    if (!type || !stats.isFile()) throw new Error('it is not a PNG, JPEG, GIF, WebP or SVG file')
    if (stats.size > bytesMax) throw new Error('it is larger than 5 MiB')
    return `data:${type};base64,${readFileSync(path).toString('base64')}`
  } catch (error) {
    throw new LabUsageError((error as Error).message)
  }
}
