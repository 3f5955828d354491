import { BookOpen } from '@lucide/vue'
import { computed, shallowRef } from 'vue'
import { placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import type { PaletteSource } from '../../shared/design/palette-entry.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import type { ManualPage } from './pages.ts'
import type { searchManual } from './search.ts'

const foundMax = 4

/** Loads the manual, for the titles of its pages and the text of their sections. */
export function useHelpEntries(query: () => string): PaletteSource {
  const navigation = useNavigation()
  const pages = shallowRef<readonly ManualPage[]>([])
  const search = shallowRef<typeof searchManual>(() => [])
  Promise.all([import('./pages.ts'), import('./search.ts')]).then(([{ groups }, loaded]) => {
    pages.value = groups.flatMap((group) => group.pages)
    search.value = loaded.searchManual
  }, reportFailure('The manual could not be loaded'))
  // Indexing the manual takes a moment, which the first letters of a view's name should not wait for.
  const found = computed(() =>
    (/\S\s+\S|\S{8}/.test(query()) ? search.value(query()) : []).slice(0, foundMax).map(({ link, title }) => ({
      id: link,
      title: `Manual: ${title}`,
      hint: 'help',
      icon: BookOpen,
      run: () => navigation.open(placeOf(link)),
    })),
  )
  const entries = computed(() =>
    pages.value.map(({ name, title }) => ({
      id: `manual ${name}`,
      title: `Manual: ${title}`,
      hint: 'help',
      icon: BookOpen,
      run: () => navigation.go('manual', name),
    })),
  )
  return { entries, found }
}
