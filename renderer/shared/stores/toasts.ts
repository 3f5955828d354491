import { defineStore } from 'pinia'
import { ref } from 'vue'
import { CancelledCall } from '../bridge/bridge.ts'
import { copyText } from '../design/clipboard.ts'
import type { Trouble } from './notices.ts'

export interface Toast {
  readonly id: number
  readonly tone: 'failure' | 'note'
  readonly title: string
  readonly detail: string
  /** What it tells, if another place may tell that too. */
  readonly about?: (() => readonly Trouble[]) | undefined
}

const shownMs = { failure: 12_000, note: 4_000 } as const
const shownMax = 4

/** Toast notifications. Failures stay longer, and none takes the focus. */
export const useToasts = defineStore('toasts', () => {
  const toasts = ref<readonly Toast[]>([])
  let nextId = 1

  const dismiss = (id: number): void => {
    toasts.value = toasts.value.filter((toast) => toast.id !== id)
  }
  const show = (tone: Toast['tone'], title: string, detail: string, about?: Toast['about']): void => {
    const same = toasts.value.find((toast) => toast.title === title && toast.detail === detail)
    if (same) return
    const toast: Toast = { id: nextId++, tone, title, detail, about }
    toasts.value = [...toasts.value.slice(1 - shownMax), toast]
    setTimeout(() => dismiss(toast.id), shownMs[tone])
  }

  const failure = (title: string, error: unknown, about?: Toast['about']): void => {
    if (error instanceof CancelledCall) return
    show('failure', title, error instanceof Error ? error.message : String(error), about)
  }

  return {
    toasts,
    dismiss,
    note: (title: string, detail = '', about?: Toast['about']) => show('note', title, detail, about),
    failure,
    /** Copies `text`, and confirms it with `shown`. */
    copy: (text: string, shown = text): void =>
      void copyText(text).then(
        () => show('note', 'Copied', shown),
        (error: unknown) => failure('Copy failed', error),
      ),
  }
})
