import { progressExtension } from '../../../preload/contract/progress.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { saveFile } from './save.ts'

/** Reports the outcome in a toast. Resolves with the file, if all progress is in it. */
export async function saveProgress(): Promise<string | undefined> {
  const toasts = useToasts()
  try {
    const { text, warnings } = await call('progress.save', null)
    const file = await saveFile(text, {
      title: 'Save progress',
      // Swedish writes the local day as YYYY-MM-DD.
      fileName: `progress-${new Date().toLocaleDateString('sv')}${progressExtension}`,
      type: { name: 'Orrery progress', extensions: [progressExtension.slice(1)] },
      isPrivate: false,
    })
    if (file === null) return undefined
    toasts.note('Saved your progress', file)
    if (warnings.length === 0) return file
    toasts.failure('Some progress was left out', warnings.join('\n'))
  } catch (error) {
    toasts.failure('Your progress was not saved', error)
  }
  return undefined
}
