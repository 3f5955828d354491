import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { CopyReport } from '../../../preload/contract/remote.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLabSignal } from '../../shared/stores/lab-signal.ts'
import { useAction } from '../../shared/components/use-action.ts'
import { askToLeaveLab } from '../labs/leave-lab.ts'

/** The state of a namespace copy. It continues if the dialog is closed, and reopens the dialog with the result. */
export const useCopy = defineStore('namespace-copy', () => {
  const { busy, error, run } = useAction()
  const signal = useLabSignal()
  const report = shallowRef<CopyReport>()
  return {
    busy,
    error,
    report,
    async start(namespace: string, lab: string): Promise<void> {
      await run(async () => (report.value = await call('remote.copyNamespace', { namespace, lab })))
      if (!signal.aborted) overlay.value ??= 'copy'
    },
    async open(): Promise<void> {
      const confirmed = await askToLeaveLab()
      if (confirmed) await run(() => confirmed.call('remote.disconnect', { lab: report.value!.lab }))
    },
  }
})
