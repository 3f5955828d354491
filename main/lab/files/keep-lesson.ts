import { createHash } from 'node:crypto'
import { basename, join } from 'node:path'
import { removePath, renamePath } from '../../kernel/busy-files.node.ts'
import { copyTree } from '../store/folders.ts'

/**
 * Copies an uploaded lesson or course into the home folder, because its path is the key of its progress and is read
 * again to continue it. A later upload with the same name and title replaces it.
 */
export async function keepUploadedLesson(home: string, folder: string, title: string): Promise<string> {
  const key = createHash('sha256').update(title).digest('hex').slice(0, 8)
  const kept = join(home, 'uploaded-lessons', key, basename(folder))
  const staging = `${kept}.staging`
  await removePath(staging)
  await copyTree(folder, staging)
  await removePath(kept)
  await renamePath(staging, kept)
  return kept
}
