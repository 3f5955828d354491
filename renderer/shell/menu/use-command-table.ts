import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { copyDiagnostics } from '../help/diagnostics.ts'
import { useCommandKeys } from './command-keys.ts'
import { provideEditCommands } from './edit-commands.ts'
import { useHostCommands } from './host-commands.ts'
import { useWorkFocus } from './work-focus.ts'

/** Connects the table of commands to the keyboard and the host, and provides those that an exam has too. */
export function useCommandTable(): void {
  const settings = useSettings()
  useCommandKeys()
  useWorkFocus()
  useHostCommands()
  provideEditCommands()
  provideCommands({
    'view.dark': { when: () => settings.theme !== 'dark', run: () => settings.set({ theme: 'dark' }) },
    'view.light': { when: () => settings.theme !== 'light', run: () => settings.set({ theme: 'light' }) },
    'help.diagnostics': { run: copyDiagnostics },
  })
}
