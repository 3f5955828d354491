import { reactive, type Ref } from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** An element's size with its scrollbars, so that content chosen by size cannot change it. */
export function useSize(element: Readonly<Ref<HTMLElement | null>>): Size {
  const size = reactive({ width: 1_100, height: 300 })
  const measure = (): void => {
    const { offsetWidth: width, offsetHeight: height } = element.value ?? {}
    if (width && height) Object.assign(size, { width, height })
  }
  onResize(() => [element.value], measure)
  return size
}

/** How many items of `each` px fit into `room` px; at least one. */
export const fitting = (room: number, each: number): number => Math.max(1, Math.floor(room / each))
