import { computed, nextTick, ref, watch, type ComputedRef, type Ref } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { answers, type Answer } from '../answers/answers.ts'

export interface OpenAnswer {
  /** Stays open when its question stops applying, as when a Pending pod starts. */
  readonly answer: ComputedRef<Answer | undefined>
  /** The Overview's list of questions is unfolded. */
  readonly showsQuestions: Ref<boolean>
  ask(id: string): void
  close(): void
}

/** Opens answers at full size, and gives the view back when they close. `body` holds the questions and the answer. */
export function useAnswer(body: () => HTMLElement | null): OpenAnswer {
  const navigation = useNavigation()
  const showsQuestions = ref(false)
  let hasFilled = false

  async function focus(selector: string): Promise<void> {
    await nextTick()
    body()?.querySelector<HTMLElement>(selector)?.focus()
  }

  const answer = computed(() => answers.find(({ id }) => id === navigation.question))
  // The palette and links open an answer without `ask`.
  watch(
    answer,
    (next) => {
      if (!next?.isPicture || navigation.filled) return
      hasFilled = true
      navigation.filled = 'inspector'
    },
    { immediate: true },
  )
  watch(
    () => navigation.question,
    (id) => {
      if (id) return
      if (hasFilled && navigation.filled === 'inspector') navigation.filled = undefined
      hasFilled = false
    },
  )

  return {
    answer,
    showsQuestions,
    ask(id) {
      hasFilled ||= !navigation.filled
      navigation.filled = 'inspector'
      navigation.question = id
      void focus('.answer')
    },
    close() {
      const id = navigation.question
      showsQuestions.value = true
      navigation.question = undefined
      void focus(`[data-question="${id}"]`)
    },
  }
}
