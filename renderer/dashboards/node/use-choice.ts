import { ref, watch, type Ref } from 'vue'

/** What the user chose in a picture. It is cleared when `latest` changes, so that their next action shows. */
export function useChoice(latest: () => unknown): Ref<string | undefined> {
  const choice = ref<string>()
  watch(latest, () => (choice.value = undefined))
  return choice
}

/** The first `count` items, of which the last gives way to `kept` if that would be cut off. */
export function firstWith<T>(items: readonly T[], count: number, kept: T | undefined): readonly T[] {
  return kept !== undefined && items.indexOf(kept) >= count
    ? [...items.slice(0, count - 1), kept]
    : items.slice(0, count)
}
