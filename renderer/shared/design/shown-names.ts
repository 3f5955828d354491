import { computed, shallowReactive, shallowRef, watch, type ComputedRef } from 'vue'
import { NameSet, piecesOf, type NamePiece } from './name-pieces.ts'

type Pieces = readonly NamePiece[]

const same = (a: Pieces, b: Pieces): boolean =>
  a.length === b.length && a.every(({ text, kept }, index) => text === b[index]?.text && kept === b[index].kept)

/** Names that are on screen together. Each is split against all the others, so no caller lists its siblings. */
function shownTogether(lastWordMax?: number): (name: () => string | undefined) => ComputedRef<Pieces> {
  const names = new NameSet()
  const version = shallowRef(0)
  let isPending = false
  /** A list mounts many names in one flush, and they are split again once, before it is painted. */
  const changed = (): void => {
    if (isPending) return
    isPending = true
    queueMicrotask(() => {
      isPending = false
      version.value++
    })
  }

  return (name) => {
    watch(
      name,
      (shown, _, onCleanup) => {
        if (!shown) return
        names.add(shown)
        changed()
        onCleanup(() => {
          names.delete(shown)
          changed()
        })
      },
      { immediate: true },
    )
    return computed((before) => {
      void version.value
      const shown = name()
      const pieces = shown ? piecesOf(shown, names, lastWordMax) : []
      return before && same(before, pieces) ? before : pieces
    })
  }
}

export const useNamePieces = shownTogether()
/** A namespace's last word, such as `production`, is often all that shows of it. */
export const useNamespacePieces = shownTogether(12)

const namespacesOfName = shallowReactive(new Map<string, readonly string[]>())

/** Whether the same name is on screen in another namespace. */
export function useHasNamesake(object: () => { name: string; namespace?: string | undefined }): ComputedRef<boolean> {
  watch(
    [() => object().name, () => object().namespace ?? ''],
    ([name, namespace], _, onCleanup) => {
      // A name that is shown without its namespace may well be the same object.
      if (!namespace) return
      namespacesOfName.set(name, [...(namespacesOfName.get(name) ?? []), namespace])
      onCleanup(() => {
        const all = namespacesOfName.get(name)!
        if (all.length > 1) namespacesOfName.set(name, all.toSpliced(all.indexOf(namespace), 1))
        else namespacesOfName.delete(name)
      })
    },
    { immediate: true },
  )
  return computed(() => new Set(namespacesOfName.get(object().name)).size > 1)
}
