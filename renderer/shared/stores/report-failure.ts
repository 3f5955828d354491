import { BridgeError } from '../../../preload/contract/bridge.ts'
import { useToasts } from './toasts.ts'

/**
 * A rejection handler for a call whose result nothing waits for. It shows every failure except the `expected` codes
 * and a lost connection, which has its own notice.
 */
export function reportFailure(title: string, ...expected: BridgeError['code'][]): (error: unknown) => undefined {
  const toasts = useToasts()
  return (error) => {
    const isExpected = error instanceof BridgeError && ['disconnected', ...expected].includes(error.code)
    if (!isExpected) toasts.failure(title, error)
  }
}
