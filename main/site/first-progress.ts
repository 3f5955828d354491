import { guideId } from '../../preload/contract/lessons.ts'
import { examsFolder } from '../lab/lessons/attempts/saved-folders.ts'
import { CardProgressFile } from '../lab/lessons/cards/progress-file.ts'
import { ProgressFile } from '../lab/lessons/progress/progress-file.ts'
import { files } from './files/memory-files.ts'
import { homeFolder } from './folders.ts'

const progressPath = new RegExp(`^${homeFolder}/(\\w+-progress|exams/[^/]+)\\.json$`)

/** A visitor who has only read the guide is asked and told nothing. */
const signs: readonly (() => boolean)[] = [
  () => {
    const { lessons } = new ProgressFile(`${homeFolder}/lesson-progress.json`).read()
    return Object.entries(lessons).some(([id, { completed }]) => completed && id !== guideId)
  },
  () => Object.keys(new CardProgressFile(homeFolder).read().cards).length > 0,
  () => [...files.pathsUnder(examsFolder(homeFolder))].some((path) => progressPath.test(path)),
]

function holds(sign: () => boolean): boolean {
  try {
    return sign()
  } catch {
    // Learn reports a file that cannot be read.
    return false
  }
}

/** Calls `report` once, as soon as there is progress worth keeping. */
export function onFirstProgress(report: () => void): void {
  let timer = setTimeout(check, 0)
  const stop = files.onChange((path) => {
    if (!progressPath.test(path)) return
    clearTimeout(timer)
    timer = setTimeout(check, 0)
  })
  function check(): void {
    if (!signs.some(holds)) return
    stop()
    report()
  }
}
