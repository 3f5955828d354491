import { onScopeDispose, ref, shallowRef, watch, type Ref, type ShallowRef } from 'vue'
import type { Comparison } from '../../../preload/contract/comparison.ts'
import { call } from '../../shared/bridge/bridge.ts'

const refreshMs = 1_500
/** A large lab is compared less often, so that comparing takes at most a fifth of its time. */
const restFactor = 4

/** Polls the comparison, one call at a time, so that dragging `at` does not queue up calls. */
export function useComparison(at: Ref<number | undefined>): {
  readonly comparison: ShallowRef<Comparison | undefined>
  readonly error: Ref<string>
} {
  const comparison = shallowRef<Comparison>()
  const error = ref('')
  let timer: ReturnType<typeof setTimeout> | undefined
  let reading = false
  let stopped = false

  async function refresh(): Promise<void> {
    if (reading || stopped) return
    clearTimeout(timer)
    reading = true
    const [requestedAt, started] = [at.value, performance.now()]
    try {
      comparison.value = await call('branch.compare', { at: requestedAt })
      error.value = ''
    } catch (failure) {
      error.value = (failure as Error).message
    }
    reading = false
    const restMs = Math.max(refreshMs, (performance.now() - started) * restFactor)
    if (!stopped) timer = setTimeout(() => void refresh(), requestedAt === at.value ? restMs : 0)
  }

  watch(at, () => void refresh(), { immediate: true })
  onScopeDispose(() => {
    stopped = true
    clearTimeout(timer)
  })
  return { comparison, error }
}
