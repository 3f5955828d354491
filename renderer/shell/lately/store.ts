import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import { usePanel } from '../../shared/stores/panel.ts'

/** Whether the panel shows the list of what happened lately. */
export const useLately = defineStore('lately', () => {
  const panel = usePanel()
  const isShown = computed(() => panel.shown === 'lately')
  /** The list takes the focus once it has loaded. */
  const wantsFocus = ref(false)
  let opener: Element | null = null

  function open(): void {
    opener = document.activeElement
    panel.show({ part: 'lately', title: 'Lately' })
    wantsFocus.value = true
  }

  function close(): void {
    panel.remove('lately')
    if (opener instanceof HTMLElement) opener.focus()
  }

  return {
    isShown,
    /** It may be covered, and then keeps its scroll position. */
    isOpen: computed(() => panel.newest('lately') !== undefined),
    wantsFocus,
    open,
    close,
    toggle: (): void => (isShown.value ? close() : open()),
  }
})
