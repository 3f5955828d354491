import { join } from 'node:path'
import { SettingsFile } from '../../store/settings-file.ts'
import { expectEqual, type Check } from './context.ts'

export const settings: Check = async ({ home, step }) => {
  const path = join(home, 'settings.json')
  // The second write replaces a file, which Windows can refuse.
  for (const theme of ['dark', 'light']) {
    step(`saving the ${theme} theme, and reading it back`)
    new SettingsFile(path).set({ theme })
    expectEqual(new SettingsFile(path).get().theme, theme)
  }
}
