import { fileWaits } from '../../../preload/contract/site-files.ts'
import { loadResources } from '../files/resources.ts'

export const isLoadingParts = (): boolean => fileWaits.worst !== undefined

export const loadExamTasks = (): Promise<void> => loadResources('exam')
