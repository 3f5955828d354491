import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, watch } from 'vue'
import { assistantAccess, type WindowReply } from '../../../preload/contract/assistant.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { useEvents, useLatest } from '../../shared/bridge/stream.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'

/** The connected assistants and what they asked. It also serves their requests to the window. */
export const useAssistant = defineStore('assistant', () => {
  const settings = useSettings()
  const terminals = useTerminals()
  /** Its command is on the prompt. A toast would cover that command. */
  const hasTyped = ref(false)
  watch(
    () => terminals.isMidLine,
    (isMidLine) => (hasTyped.value &&= isMidLine),
  )
  const access = computed(() => assistantAccess(settings.all))
  // The stores are disposed when the window shows another lab.
  let isDisposed = false
  onScopeDispose(() => (isDisposed = true))
  const ifOffered = (): null | undefined => (hostHas('assistant') ? null : undefined)
  const { value: state } = useLatest('assistant.state', ifOffered)
  useEvents('assistant.requests', ifOffered, ({ id, request }) => {
    import('./requests.ts')
      .then(async ({ perform }) => {
        const place = await perform(request, () => !isDisposed && access.value !== 'off')
        hasTyped.value ||= request.type === 'command'
        return place
      })
      .catch((error: Error): WindowReply => ({ error: error.message }))
      .then((reply) => call('assistant.reply', { id, reply }))
      .catch(reportFailure('The assistant got no answer'))
  })
  return {
    hasTyped,
    clients: computed(() => state.value?.clients ?? []),
    log: computed(() => state.value?.log ?? []),
    access,
  }
})
