import { BookOpen } from '@lucide/vue'
import { computed, shallowRef, type ComputedRef } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import type { ManualPage } from './pages.ts'
import type { Section } from './search.ts'

const common = { hint: 'help', minor: true, reading: 'manual', icon: BookOpen } as const

/** Loads the manual, for the titles of its pages and the text of their sections. */
export function useHelpEntries(): Record<'pages' | 'sections', ComputedRef<readonly PaletteEntry[]>> {
  const navigation = useNavigation()
  const pages = shallowRef<readonly ManualPage[]>([])
  const sections = shallowRef<readonly Section[]>([])
  Promise.all([import('./pages.ts'), import('./search.ts')]).then(async ([{ listedPages }, { indexManual }]) => {
    pages.value = listedPages
    sections.value = await indexManual()
  }, reportFailure('The manual could not be loaded'))
  return {
    pages: computed(() =>
      pages.value.map(({ name, title }) => ({
        ...common,
        id: `manual ${name}`,
        title: `Manual: ${title}`,
        document: { id: `manual/${name}`, name: title, phrasings: [] },
        run: () => navigation.go('manual', name),
      })),
    ),
    sections: computed(() =>
      sections.value.map((document) => ({
        ...common,
        id: document.id,
        title: `Manual: ${document.title}`,
        document,
        run: () => navigation.open(placeOf(document.id)),
      })),
    ),
  }
}
