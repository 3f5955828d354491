import type { HelpTopic } from '../../../preload/contract/help.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'

export function showHelp(topic: HelpTopic): void {
  overlay.value = topic === 'shortcuts' ? 'shortcuts' : undefined
  if (topic === 'manual') useNavigation().go('manual')
}

export async function copyDiagnostics(): Promise<void> {
  const toasts = useToasts()
  try {
    await navigator.clipboard.writeText(await call('help.diagnostics', { userAgent: navigator.userAgent }))
    toasts.note('Diagnostics copied', 'Read them before you share them.')
  } catch (error) {
    toasts.failure('Copy failed', error)
  }
}
