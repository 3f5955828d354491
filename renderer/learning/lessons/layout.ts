import { computed, ref, watch } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { startingPlace } from './explained.ts'
import { widestPx } from './fitting-width.ts'

const handsOnKinds: readonly (string | undefined)[] = ['task', 'repair', 'incident', 'exam']
/** In pixels: commands of about 70 characters fit on a line. */
const debriefWidth = 540

/** Module state, because switching between a branch and its original mounts the window again. */
let lastPage: string | undefined

/** Arranges the window for a lesson. Nothing is saved, so the user's own layout returns with their lab. */
export function useLessonLayout(state: () => LessonState, fittingWidth: () => number = () => 0) {
  const navigation = useNavigation()
  const settings = useSettings()
  const terminals = useTerminals()

  watch(
    () => state().pageIndex,
    (_, previous) => {
      const { id, page, pageIndex, kind } = state()
      const isFirst = previous === undefined
      const isComparing = navigation.place.view === 'compare' && lastPage === `${id} ${pageIndex}`
      lastPage = `${id} ${pageIndex}`
      // The first page navigates, because the previous route belongs to another cluster.
      if ((page.view || isFirst) && !isComparing) navigation.open(startingPlace(page.view))
      // A page's table shows what the page is about, in whichever namespace that is.
      if (startingPlace(page.view).view === 'objects') navigation.widenTables()
      if (!handsOnKinds.includes(kind)) return
      if (isFirst) settings.openTerminalTemporarily()
      if (settings.terminalOpen) terminals.focus()
    },
    { immediate: true },
  )

  const isDebrief = computed(() => state().pageIndex === state().pageCount - 1 && /^## /m.test(state().page.text))
  const resized = ref(false)
  const neededWidth = computed(() => {
    if (resized.value) return 0
    if (!isDebrief.value) return fittingWidth()
    const { pictures, inspect } = state().page
    // A debrief with pictures leaves them the room that a step does.
    return pictures?.length || inspect ? widestPx : debriefWidth
  })
  watch(isDebrief, () => (resized.value = false), { flush: 'sync' })
  const width = computed({
    get: () => Math.max(settings.lessonWidth, neededWidth.value),
    set: (next) => {
      resized.value = true
      settings.lessonWidth = next
    },
  })
  return { width, isDebrief }
}
