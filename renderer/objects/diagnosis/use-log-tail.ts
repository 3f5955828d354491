import { ref, watch, type Ref } from 'vue'
import type { LogSource } from '../../../main/explain/diagnosis/diagnosis.ts'
import { logPath } from '../../../main/explain/diagnosis/log-path.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'

async function readTail(source: LogSource): Promise<string> {
  const { status, body } = await call('api.request', { method: 'GET', path: logPath(source), headers: {} })
  return status === 200 ? body.trimEnd() || '(no output)' : '(log unavailable)'
}

/** The end of a container's log. */
export function useLogTail(source: Readonly<Ref<LogSource | undefined>>): Readonly<Ref<string>> {
  const tail = ref('Loading…')
  watch(
    [() => JSON.stringify(source.value), () => isAvailable('api.stream')],
    async (_, __, onCleanup) => {
      if (!source.value) return
      if (!isAvailable('api.stream')) return void (tail.value = '(the timeline keeps no logs)')
      let isCurrent = true
      onCleanup(() => (isCurrent = false))
      const text = await readTail(source.value).catch(({ message }: Error) => `(log unavailable: ${message})`)
      if (isCurrent) tail.value = text
    },
    { immediate: true },
  )
  return tail
}
