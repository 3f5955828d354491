import { call } from '../../shared/bridge/bridge.ts'
import { useToasts } from '../../shared/stores/toasts.ts'

export function restartLab(how: 'lab.restart' | 'lab.recover' | 'lab.safeStart'): void {
  call(how, null).catch((error: unknown) => useToasts().failure('The lab did not start', error))
}
