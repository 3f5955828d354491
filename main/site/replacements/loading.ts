import { fileWaits } from '../../../preload/contract/site-files.ts'

export const isLoadingParts = (): boolean => fileWaits.worst !== undefined
