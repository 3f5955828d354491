import type { Refusal } from '../../../api/machinery/refusal.ts'
import type { SpanEvent } from '../../../kernel/trace.ts'
import type { PidNamespace } from '../processes/pid-namespace.ts'
import { programsIn } from './missing-file.ts'

/** A span event: the command of an exec failed on a refusal. */
export interface RefusedSession extends SpanEvent {
  readonly name: 'refused-session'
  readonly pod: { readonly namespace: string; readonly name: string }
  readonly container: string
  readonly command: readonly string[]
  readonly refusal: Refusal
  /** The names in the container's PATH. Set if the command itself was not found. */
  readonly programs?: (() => string[]) | undefined
}

/** `spanId` is that of the call that opened the session, and `searchPath` the PATH that lacks the command. */
export function reportRefusedSession(
  processes: PidNamespace,
  spanId: number,
  command: readonly string[],
  refusal?: Refusal,
  searchPath?: string,
): void {
  const { pod, container = '' } = (refusal && processes.facts) ?? {}
  if (!refusal || !pod) return
  const programs = searchPath === undefined ? undefined : (): string[] => programsIn(processes.files, searchPath)
  const event: RefusedSession = { name: 'refused-session', pod, container, command, refusal, programs }
  processes.kernel.trace.emit(spanId, event)
}
