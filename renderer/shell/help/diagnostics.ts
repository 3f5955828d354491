import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { copyText } from '../../shared/design/clipboard.ts'

export async function copyDiagnostics(): Promise<void> {
  const toasts = useToasts()
  try {
    await copyText(await call('help.diagnostics', { userAgent: navigator.userAgent }))
    toasts.note('Diagnostics copied', 'Read them before you share them.')
  } catch (error) {
    toasts.failure('Copy failed', error)
  }
}
