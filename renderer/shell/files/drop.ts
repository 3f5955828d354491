import { onScopeDispose, ref, type Ref } from 'vue'
import { openDropped } from './open.ts'

/** Opens the files that are dropped anywhere on the window. Returns whether some are being dragged over it. */
export function useFileDrop(): Readonly<Ref<boolean>> {
  const isDragging = ref(false)
  /** A picture that is dragged inside the window also counts as a file. */
  let startedInside = false
  const stop = new AbortController()
  onScopeDispose(() => stop.abort())
  // Capturing comes before the editor, which would insert the file's text.
  const on = (
    type: `drag${'start' | 'end' | 'enter' | 'over' | 'leave'}` | 'drop' | 'pointermove',
    handle: (event: DragEvent) => void,
  ): void => window.addEventListener(type, handle as EventListener, { capture: true, signal: stop.signal })
  const takes = (event: DragEvent): boolean => {
    if (startedInside || !event.dataTransfer?.types.includes('Files')) return false
    event.preventDefault()
    event.stopPropagation()
    return true
  }
  const over = (event: DragEvent): void => {
    if (!takes(event)) return
    event.dataTransfer!.dropEffect = 'copy'
    isDragging.value = true
  }
  const end = (): void => void (startedInside = isDragging.value = false)
  on('dragstart', () => (startedInside = true))
  on('dragenter', over)
  on('dragover', over)
  on('dragleave', (event) => (isDragging.value &&= event.relatedTarget !== null))
  on('drop', (event) => {
    if (takes(event)) openDropped(event.dataTransfer!)
    end()
  })
  on('dragend', end)
  // There is no dragend if the dragged element has gone, and no pointer event until a drag is over.
  on('pointermove', end)
  return isDragging
}
