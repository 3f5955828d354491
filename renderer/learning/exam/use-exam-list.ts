import { shallowRef, watch } from 'vue'
import type { ExamCalls } from '../../../preload/contract/exam.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { progressRevision } from '../../shared/stores/progress-revision.ts'
import { call } from '../../shared/bridge/bridge.ts'

const list = shallowRef<ExamCalls['exam.list']['result']>()

async function refresh(): Promise<void> {
  list.value = await call('exam.list', null).catch((error: Error) => ({
    results: [],
    unfinished: [],
    warnings: [error.message],
  }))
}

/** The stored exams. The banner and the page share them, so that deleting one updates both. */
export function useExamList() {
  const lab = useLab()
  watch([() => lab.connected, progressRevision], ([connected]) => connected && void refresh(), { immediate: true })
  return { list, refresh }
}
