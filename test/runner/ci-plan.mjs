import { readTurn, rotationFile, shareCount } from './rotation.mjs'
import { selectSlowTests } from './selection.mjs'
import { lessonPlayers, lessonsFolder, readSlowTests, readTable } from './slow-tests.mjs'
import { isSlow, readSources, testFiles } from './test-files.mjs'

/**
 * @param {string} root
 * @param {readonly string[] | undefined} changed
 * @returns {import('./plan.mjs').Plan & { chosen: string[], summary: string }}
 */
export function planForChange(root, changed) {
  const turn = readTurn()
  const project = { tests: readSlowTests(root), table: readTable(), sources: readSources(root) }
  const { chosen, leftOut } = selectSlowTests(changed, turn, project)
  const slowFiles = chosen.filter(isSlow)
  const lessons = chosen.filter((path) => !isSlow(path)).map((path) => path.slice(lessonsFolder.length))
  const summary = [
    changed
      ? `Files changed since ${rotationFile} was advanced: ${changed.length}.`
      : `The history does not show when ${rotationFile} was advanced, so every folder counts as changed.`,
    `With share ${turn % shareCount} of 0 to ${shareCount - 1}, that selects ${slowFiles.length} slow files and ${lessons.length} lessons.`,
    ...(leftOut.length > 0 ? [`The change also touches ${leftOut.length} that do not fit in the time:`] : []),
    ...leftOut.toSorted().map((path) => `  ${path}`),
  ].join('\n')
  const files = [...testFiles(root).filter((file) => !isSlow(file)), ...slowFiles, ...lessonPlayers]
  return { files, lessons, chosen, summary }
}
