import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import { unenforcedNodes } from '../../../main/api/kinds/networking/policy-enforcement.ts'
import { jsonEqual } from '../../../main/api/machinery/equality.ts'
import type { ObjectWrite, SeenCall } from '../../../preload/contract/evidence.ts'
import { isOffered } from '../bridge/availability.ts'
import { useLatest } from '../bridge/stream.ts'

const noCalls: readonly SeenCall[] = []

/** What the lab saw fail and change. */
export const useEvidence = defineStore('evidence', () => {
  const needsWrites = ref(false)
  const { value: latest } = useLatest('observe.evidence', () => null)
  const { value: writes } = useLatest('observe.writes', () => (needsWrites.value ? null : undefined))
  const callReaders = ref(0)
  const { value: calls } = useLatest('observe.calls', () => (callReaders.value > 0 ? null : undefined))
  // It keeps its identity, and its last value while the window shows the past, for which the lab sends no evidence.
  const networkPlugins = computed<Readonly<Record<string, string>>>((before = {}) => {
    const plugins = isOffered('observe.evidence') ? (latest.value ? (latest.value.networkPlugins ?? {}) : before) : {}
    return jsonEqual(plugins, before) ? before : plugins
  })
  return {
    networkPlugins,
    /** The nodes on which NetworkPolicies have no effect. */
    unenforced: computed(() => unenforcedNodes(networkPlugins.value)),
    calls: (): readonly SeenCall[] => calls.value ?? noCalls,
    /** The lab sends `calls` until the returned function is called. */
    followCalls(): () => void {
      callReaders.value++
      return () => callReaders.value--
    },
    current: computed(() => latest.value),
    /** Sent only after the first call, because the list holds whole objects. */
    writes: (): readonly ObjectWrite[] => {
      if (!needsWrites.value) queueMicrotask(() => (needsWrites.value = true))
      return writes.value ?? []
    },
  }
})
