import { BookOpen, ClipboardCopy } from '@lucide/vue'
import { computed, shallowRef, type ComputedRef } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { copyDiagnostics } from './actions.ts'
import type { ManualPage } from './pages.ts'

/** Loads the manual, for the titles of its pages. */
export function useHelpEntries(): ComputedRef<readonly PaletteEntry[]> {
  const navigation = useNavigation()
  const pages = shallowRef<readonly ManualPage[]>([])
  import('./pages.ts').then(
    ({ groups }) => (pages.value = groups.flatMap((group) => group.pages)),
    reportFailure('The manual could not be loaded'),
  )
  return computed(() => [
    {
      id: 'diagnostics',
      title: 'Copy diagnostics',
      hint: 'help',
      icon: ClipboardCopy,
      run: () => void copyDiagnostics(),
    },
    ...pages.value.map(({ name, title }) => ({
      id: `manual ${name}`,
      title: `Manual: ${title}`,
      hint: 'help',
      icon: BookOpen,
      run: () => navigation.go('manual', name),
    })),
  ])
}
