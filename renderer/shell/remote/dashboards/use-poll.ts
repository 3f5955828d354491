import { onScopeDispose, ref, shallowRef, type Ref } from 'vue'
import { call } from '../../../shared/bridge/bridge.ts'

const periodMs = 10_000

/** Polls an endpoint that cannot be watched, while its view is visible. `problem` is the reason for a missing value. */
export function usePoll<T>(
  path: string,
  parse: (body: string) => T,
  statuses: readonly number[] = [200],
): { readonly value: Readonly<Ref<T | undefined>>; readonly problem: Readonly<Ref<string>> } {
  const value = shallowRef<T>()
  const problem = ref('')
  let timer: ReturnType<typeof setTimeout> | undefined
  let stopped = false
  async function poll(): Promise<void> {
    try {
      if (document.hidden && value.value) return
      const { status, body } = await call('api.request', { method: 'GET', path })
      stopped ||= status === 403
      if (status === 403) throw new Error(`This user may not read ${path}.`)
      if (status === 404) throw new Error(`The cluster does not serve ${path}.`)
      if (!statuses.includes(status)) throw new Error(`The server returned ${status} for ${path}.`)
      value.value = parse(body)
      problem.value = ''
    } catch (error) {
      value.value = undefined
      problem.value = (error as Error).message
    } finally {
      if (!stopped) timer = setTimeout(() => void poll(), periodMs)
    }
  }
  void poll()
  onScopeDispose(() => {
    stopped = true
    clearTimeout(timer)
  })
  return { value, problem }
}
