import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel, type PanelEntry } from '../../shared/stores/panel.ts'
import { useReplay } from '../../shared/stores/replay.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { loadBookmark, saveBookmark, type Bookmark, type ReadingPlace } from './bookmark.ts'

/** Where the user is in the manual, and whether it is the view or stands in the panel. It loads none of the pages. */
export const useManual = defineStore('manual', () => {
  const lab = useLab()
  const lesson = useLesson()
  const navigation = useNavigation()
  const panel = usePanel()
  const replay = useReplay()
  const terminals = useTerminals()
  const bookmark = shallowRef(loadBookmark())
  /** The places that links in the panel have led away from. */
  const trail = ref<ReadingPlace[]>([])
  /** Set until the panel has taken the keyboard focus. */
  const wantsFocus = ref(false)
  /** Set until the view's search box has taken the keyboard focus. */
  const wantsSearch = ref(false)
  const isView = computed(() => navigation.place.view === 'manual')
  const entry: PanelEntry = { part: 'manual', title: 'the manual', stays: true }

  /** Why commands have no Run: they are written for the user's own lab. */
  const whyNoRun = computed((): string | undefined => {
    if (lab.remote) return 'Run is off on a real cluster.'
    if (lesson.isPractising || replay.exists) return 'Run is off until you return to your own lab.'
    return lab.state && lesson.state === null ? undefined : 'Run is off until the lab has started.'
  })

  function mark(change: Partial<Bookmark>): void {
    bookmark.value = { ...bookmark.value, ...change }
    saveBookmark(bookmark.value)
  }

  // The page stays open across branches and restarts. It makes room for a lesson, and returns afterwards.
  watch(
    () => whyNoRun.value === undefined && !isView.value,
    (hasRoom) => {
      if (!hasRoom) panel.remove('manual')
      else if (bookmark.value.shownIn === 'panel') panel.offer(entry)
    },
    { immediate: true, flush: 'sync' },
  )
  watch(isView, (is) => is && panel.remove('manual'), { flush: 'sync' })

  function openBeside(): void {
    if (isView.value) navigation.go('map')
    mark({ shownIn: 'panel' })
    panel.show(entry)
  }

  function openAsView(): void {
    const { page } = bookmark.value
    navigation.go('manual', ...(page === 'index' ? [] : [page]))
  }

  return {
    bookmark: computed(() => bookmark.value),
    trail,
    wantsFocus,
    wantsSearch,
    whyNoRun,
    mark,
    openBeside,
    openAsView,
    close(): void {
      mark({ shownIn: 'closed' })
      panel.remove('manual')
    },
    /** Returns to the place. If the page already covers something in the panel, it returns to that instead. */
    resume(): void {
      if (isView.value || bookmark.value.shownIn === 'view') {
        openAsView()
        wantsSearch.value = true
      } else if (panel.shown === 'manual' && panel.previous) panel.back()
      else {
        openBeside()
        wantsFocus.value = true
      }
    },
    async run(commands: string): Promise<void> {
      if (whyNoRun.value) return
      openBeside()
      await terminals.run(commands)
    },
  }
})
