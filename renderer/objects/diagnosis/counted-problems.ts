import { shallowRef } from 'vue'
import type { Problem } from '../../../main/explain/diagnosis/problems.ts'

/** The problems that the sidebar counts, for an object that is a culprit without being unhealthy itself. */
export const countedProblems = shallowRef<readonly Problem[]>([])
