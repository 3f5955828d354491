import { refDebounced } from '@vueuse/core'
import { computed, type ComputedRef, type Ref } from 'vue'
import { byTime, type LogLine } from './log-buffer.ts'
import type { LogSource } from './log-sources.ts'
import { useLogs, type Logs } from './use-logs.ts'

export interface LogSearch {
  /** Has one capture group. */
  readonly pattern: ComputedRef<RegExp | undefined>
  readonly matches: ComputedRef<readonly LogLine[]>
  /** Some log has not been searched to its end yet. */
  readonly isSearching: ComputedRef<boolean>
  readonly hasOlderMatches: ComputedRef<boolean>
  /** Why a log cannot be read or searched, by its source's key. */
  readonly errors: ComputedRef<ReadonlyMap<string, string>>
}

export interface SearchedLogs {
  readonly sources: () => readonly LogSource[]
  readonly selection: () => string
  readonly logs: Logs
  /** What stands before a line's text. */
  readonly prefix: (line: LogLine) => string
}

const typingMs = 300

/** Searches the loaded lines at once. If they are not all that there is, it then reads the whole logs. */
export function useLogSearch(words: Ref<string>, { sources, selection, logs, prefix }: SearchedLogs): LogSearch {
  const { loaded: tail, errors: tailErrors } = logs
  const pattern = computed(() =>
    words.value ? new RegExp(`(${words.value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i') : undefined,
  )
  const matchIn = (line: LogLine): number => (pattern.value ? `${prefix(line)} ${line.text}`.search(pattern.value) : 0)
  const settledWords = refDebounced(words, typingMs)
  const needsWhole = computed(() => words.value !== '' && (tail.value.hasOlderLines || tail.value.hasTruncatedLines))
  const { loaded: whole, errors: wholeErrors } = useLogs(
    () => (needsWhole.value && settledWords.value === words.value ? sources() : []),
    () => `${selection()} ${words.value}`,
    matchIn,
  )
  const errors = computed(() => new Map([...tailErrors, ...wholeErrors]))

  const matches = computed(() => {
    const { lines, read } = whole.value
    const searchedFrom = new Map(sources().map(({ key, pod, container }) => [`${pod}/${container}`, read.get(key)]))
    const isSearched = ({ pod, container, time }: LogLine): boolean => {
      const from = searchedFrom.get(`${pod}/${container}`)
      return from !== undefined && time >= from
    }
    // Only the tail still has the lines of a deleted pod, an earlier run or a rotated file.
    const others = tail.value.lines.filter((line) => !isSearched(line) && matchIn(line) >= 0)
    return [...others, ...lines.filter(isSearched)].sort(byTime)
  })
  const isSearching = computed(() => {
    const { read } = needsWhole.value ? whole.value : tail.value
    return words.value !== '' && sources().some(({ key }) => !read.has(key) && !errors.value.has(key))
  })
  return { pattern, matches, isSearching, hasOlderMatches: computed(() => whole.value.hasOlderLines), errors }
}
