import { BookOpen } from '@lucide/vue'
import { computed, shallowRef, type ComputedRef, type Ref } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import type { ManualPage } from './pages.ts'
import type { Section } from './search.ts'

const common = { hint: 'help', minor: true, reading: 'manual', icon: BookOpen } as const

export interface HelpEntries {
  readonly pages: ComputedRef<readonly PaletteEntry[]>
  readonly sections: ComputedRef<readonly PaletteEntry[]>
  readonly isLoading: Readonly<Ref<boolean>>
}

/** Loads the manual, for the titles of its pages and the text of their sections. */
export function useHelpEntries(): HelpEntries {
  const navigation = useNavigation()
  const pages = shallowRef<readonly ManualPage[]>([])
  const sections = shallowRef<readonly Section[]>([])
  const isLoading = shallowRef(true)
  void Promise.all([import('./pages.ts'), import('./search.ts')])
    .then(async ([{ listedPages }, { indexManual }]) => {
      pages.value = listedPages
      sections.value = await indexManual()
    })
    .catch(reportFailure('The manual could not be loaded'))
    .finally(() => (isLoading.value = false))
  return {
    isLoading,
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
