import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'

/** `map` is what the map's route names: a story, a connection, the faults or the versions. */
export type PanelPart =
  'inspector' | 'map' | 'traffic' | 'fields' | 'breakpoint' | 'exercise' | 'manual' | 'example' | 'lately'

/** The object or process that the inspector shows. */
export type Selection =
  | { readonly type: 'object'; readonly reference: ObjectReference }
  | { readonly type: 'process'; readonly processId: string }

export interface PanelEntry {
  readonly part: PanelPart
  /** Completes "Back to". */
  readonly title: string
  readonly selection?: Selection
  /** Back has left the part's last entry. For a part whose open state is kept elsewhere. */
  readonly close?: () => void
  /** Back has made this the part's newest entry again. */
  readonly restore?: () => void
  /** Back does not close it, but moves it to the bottom. */
  readonly stays?: boolean
}

const entriesMax = 50

/** What is open in the window's panel, as a stack. Only the top is shown, and the others keep their state. */
export const usePanel = defineStore('panel', () => {
  const entries = shallowRef<readonly PanelEntry[]>([])
  /** The inspector's entries that Back has left, the nearest last. */
  const ahead = shallowRef<readonly PanelEntry[]>([])
  const newest = (part: PanelPart): PanelEntry | undefined => entries.value.findLast((each) => each.part === part)

  function push(entry: PanelEntry, replaced?: PanelEntry): void {
    const rest = entries.value.filter((each) => each !== replaced)
    const dropped = rest.length < entriesMax ? undefined : rest.find(({ selection }) => selection)
    entries.value = [...rest.filter((each) => each !== dropped), entry]
  }

  return {
    shown: computed(() => entries.value.at(-1)?.part),
    /** Where Back leads. */
    previous: computed(() => entries.value.at(-2)),
    /** Where Forward leads. */
    next: computed(() => ahead.value.at(-1)),
    newest,
    /** Puts an entry on top, in place of `replaced`. By default that is the part's entry with the same title. */
    show(
      entry: PanelEntry,
      replaced = entry.selection
        ? undefined
        : entries.value.find(({ part, title }) => part === entry.part && title === entry.title),
    ): void {
      if (!replaced || replaced !== entries.value.at(-1)) ahead.value = []
      push(entry, replaced)
    },
    /** Opens a part that the user has not asked for, without covering anything. */
    offer(entry: PanelEntry): void {
      if (!newest(entry.part)) entries.value = [entry, ...entries.value]
    },
    remove(part: PanelPart): void {
      if (!newest(part)) return
      if (part === 'inspector') ahead.value = []
      entries.value = entries.value.filter((each) => each.part !== part)
    },
    back(): void {
      const rest = entries.value.slice(0, -1)
      const left = entries.value.at(-1)
      if (!left || rest.length === 0) return
      entries.value = left.stays ? [left, ...rest] : rest
      ahead.value = left.selection ? [...ahead.value, left] : []
      const earlier = newest(left.part)
      if (earlier) earlier.restore?.()
      else left.close?.()
    },
    forward(): void {
      const entry = ahead.value.at(-1)
      ahead.value = ahead.value.slice(0, -1)
      if (entry) push(entry)
    },
  }
})
