import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'

export async function copyDiagnostics(): Promise<void> {
  const toasts = useToasts()
  try {
    await navigator.clipboard.writeText(await call('help.diagnostics', { userAgent: navigator.userAgent }))
    toasts.note('Diagnostics copied', 'Read them before you share them.')
  } catch (error) {
    toasts.failure('Copy failed', error)
  }
}
