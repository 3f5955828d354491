import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import { jsonEqual } from '../../../main/api/machinery/equality.ts'
import { withoutCorrection } from '../../../preload/contract/picture.ts'
import type { CallEnds, Correction, StoredArrangement } from '../../../preload/contract/picture.ts'
import { isOffered } from '../bridge/availability.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { givenColours, restoreColours } from '../design/workload-colour.ts'
import { useLab } from './lab.ts'
import { useToasts } from './toasts.ts'

/** What the lab keeps of the Application picture. A real cluster has no lab, so its corrections stay in the window. */
export const useKeptPicture = defineStore('kept-picture', () => {
  const lab = useLab()
  const toasts = useToasts()
  const { value: stored, ended } = useLatest('picture.state', () => null)
  const unstored = shallowRef<readonly Correction[]>([])
  const isStored = computed(() => isOffered('picture.state'))
  const report = (error: unknown): void => toasts.failure('The picture was not changed', error)
  watch(stored, (first) => first?.look && restoreColours(first.look.colours), { once: true })

  return {
    isStored,
    isLoaded: computed(() => stored.value !== undefined || ended.value !== undefined),
    corrections: computed(() => stored.value?.corrections ?? unstored.value),
    arrangements: computed(() => stored.value?.look?.arrangements ?? []),
    async correct(correction: Correction): Promise<void> {
      if (isStored.value) await call('picture.correct', correction).catch(report)
      else unstored.value = [...withoutCorrection(unstored.value, correction), correction]
    },
    async takeBack({ from, to }: CallEnds): Promise<void> {
      if (isStored.value) await call('picture.takeBack', { from, to }).catch(report)
      else unstored.value = withoutCorrection(unstored.value, { from, to })
    },
    keepLook(arrangements: readonly StoredArrangement[]): void {
      const look = { arrangements, colours: givenColours() }
      if (!isStored.value || jsonEqual(look, stored.value?.look)) return
      // The user did not ask for this, and without it the picture is only arranged anew.
      call('picture.keepLook', { generation: lab.state?.generation ?? 0, look }).catch(() => {})
    },
  }
})
