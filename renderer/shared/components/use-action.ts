import { ref, type Ref } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'

interface Action {
  readonly busy: Ref<boolean>
  readonly error: Ref<string>
  readonly run: (work: () => Promise<unknown>) => Promise<void>
}

/** Runs a dialog's calls one at a time and keeps the last error. */
export function useAction(): Action {
  const [busy, error] = [ref(false), ref('')]
  async function run(work: () => Promise<unknown>): Promise<void> {
    if (busy.value) return
    busy.value = true
    error.value = ''
    await work().catch(({ message }: Error) => (error.value = capitalized(message)))
    busy.value = false
  }
  return { busy, error, run }
}
