import { fileWaits } from '../../../preload/contract/site-files.ts'
import { loadResources } from '../files/resources.ts'

export const isLoadingParts = (): boolean => fileWaits.worst !== undefined

export const loadLessonFiles = (id?: string): Promise<void> =>
  loadResources(id?.startsWith('tour/') ? 'start' : 'lessons')

/** A review also shows the lessons' notes on its subjects. */
export const loadExamTasks = async (): Promise<void> =>
  void (await Promise.all([loadResources('exam'), loadLessonFiles()]))

export const loadExampleFiles = (): Promise<void> => loadResources('example')
