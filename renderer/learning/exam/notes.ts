import { computed, ref, shallowRef, watch } from 'vue'
import type { ExamSession } from '../../../preload/contract/exam.ts'
import { call } from '../../shared/bridge/bridge.ts'

const saveAfterMs = 300

// The window is mounted again for each task, so the notepad's state lives outside the stores.
const draft = shallowRef<{ readonly examId: string; readonly text: string }>()
let timer: ReturnType<typeof setTimeout> | undefined
let unsaved = false
export const notepadOpen = ref(false)
export const notesError = ref('')

/** Saves the notes. After a failure the text is kept, and the next call retries. */
export async function saveNotes(): Promise<void> {
  clearTimeout(timer)
  if (!unsaved || !draft.value) return
  unsaved = false
  try {
    await call('exam.setNotes', { text: draft.value.text })
    notesError.value = ''
  } catch (error) {
    unsaved = true
    notesError.value = (error as Error).message
  }
}

/** Called for every exam that is shown, so that one exam's unsaved text is never sent to another. */
export function useNotes(session: () => ExamSession) {
  watch(
    session,
    ({ id, notes }) => {
      if (!draft.value || (draft.value.examId === id && (unsaved || draft.value.text !== notes))) return
      draft.value = undefined
      notesError.value = ''
    },
    { immediate: true },
  )
  return computed({
    get: () => draft.value?.text ?? session().notes,
    set: (text) => {
      draft.value = { examId: session().id, text }
      unsaved = true
      clearTimeout(timer)
      timer = setTimeout(() => void saveNotes(), saveAfterMs)
    },
  })
}
