import { onScopeDispose, shallowRef, type ShallowRef } from 'vue'

/** Whether the window is minimised or its tab is in the background. */
export function usePageHidden(): Readonly<ShallowRef<boolean>> {
  const hidden = shallowRef(document.hidden)
  const update = (): void => void (hidden.value = document.hidden)
  document.addEventListener('visibilitychange', update)
  onScopeDispose(() => document.removeEventListener('visibilitychange', update))
  return hidden
}
