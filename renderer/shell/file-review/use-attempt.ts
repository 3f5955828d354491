import { onScopeDispose, ref, type Ref } from 'vue'
import { useToasts } from '../../shared/stores/toasts.ts'

export interface Attempt {
  readonly busy: Ref<boolean>
  readonly error: Ref<string>
  readonly isClosed: () => boolean
  /** Resolves with whether `work` succeeded. Its failure is shown in the dialog, or as a toast once that has closed. */
  readonly attempt: (failure: string, work: () => Promise<unknown>) => Promise<boolean>
}

export function useAttempt(): Attempt {
  const toasts = useToasts()
  const [busy, error] = [ref(false), ref('')]
  let isClosed = false
  onScopeDispose(() => (isClosed = true))
  const attempt: Attempt['attempt'] = async (failure, work) => {
    if (busy.value) return false
    busy.value = true
    error.value = ''
    try {
      await work()
      return true
    } catch (cause) {
      if (isClosed) toasts.failure(failure, cause)
      error.value = `${failure}: ${(cause as Error).message}`
      return false
    } finally {
      busy.value = false
    }
  }
  return { busy, error, attempt, isClosed: () => isClosed }
}
