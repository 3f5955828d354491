import { call } from '../bridge/bridge.ts'
import { useNavigation } from './navigation.ts'
import { useToasts } from './toasts.ts'

/** Opens the trace that contains a span, with that span highlighted. */
export function openTraceOf(spanId: number): void {
  const navigation = useNavigation()
  const toasts = useToasts()
  call('observe.rootOf', { spanId }).then(
    ({ rootId }) => navigation.go('traces', String(rootId), String(spanId)),
    (error: unknown) => toasts.failure('The trace has expired', error),
  )
}
