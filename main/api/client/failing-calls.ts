import type { Clock } from '../../kernel/clock.ts'
import { withoutUrl } from '../../kernel/url-error.ts'
import { StatusError } from '../machinery/status-error.ts'
import { causeOf, type FailureCause } from '../../kernel/failure-cause.ts'
import { HttpTimeout } from '../../kernel/http.ts'

interface Caller {
  readonly name?: string
  readonly stack?: object
  readonly clock: Clock
  readonly scope: { readonly closed: boolean }
}

/** An API call that a component keeps retrying. The log alone cannot tell whether such a failure has ended. */
export interface FailingCall {
  readonly caller: Caller
  readonly message: string
  readonly cause: FailureCause | undefined
  /** Whether the failure takes a timeout to show. */
  readonly isSlow: boolean
  /** Undefined if no response arrived. */
  readonly code: number | undefined
  /** The times of the first, the last but one and the last failure. */
  readonly since: number
  readonly previousAt: number
  readonly lastAt: number
  endsAt: number
}

const callsMax = 200
const byStack = new WeakMap<object, Map<unknown, FailingCall>>()

const isOver = ({ caller, endsAt }: FailingCall): boolean => caller.scope.closed || caller.clock.now() > endsAt

/** Records a failure for the observer; the simulation never reads it. `key` identifies the call. */
export function callFailed(caller: Caller, key: unknown, error: unknown): void {
  if (!caller.stack) return
  let calls = byStack.get(caller.stack)
  if (!calls) byStack.set(caller.stack, (calls = new Map<unknown, FailingCall>()))
  for (const [other, call] of calls) if (isOver(call)) calls.delete(other)
  const before = calls.get(key)
  if (!before && calls.size >= callsMax) return
  const now = caller.clock.now()
  const cause = causeOf(error)
  const code = error instanceof StatusError ? error.code : undefined
  calls.set(key, {
    caller,
    message: error instanceof Error ? withoutUrl(error.message) : String(error),
    cause,
    isSlow:
      error instanceof HttpTimeout || code === 504 || cause?.reason === 'timeout' || cause?.reason === 'unreachable',
    code,
    since: before?.since ?? now,
    previousAt: before?.lastAt ?? now,
    lastAt: now,
    endsAt: Infinity,
  })
}

/** The call succeeded, or is no longer needed. */
export function callEnded({ stack }: Caller, key: unknown): void {
  if (stack) byStack.get(stack)?.delete(key)
}

/** A watch reports no success, so it counts as recovered unless it fails again in the time that this error takes. */
export function watchRetried({ stack, clock }: Caller, key: unknown): void {
  const call = stack && byStack.get(stack)?.get(key)
  if (call?.endsAt === Infinity) call.endsAt = clock.now() + (call.isSlow ? 31_000 : 1_000)
}

/** The failing calls of the processes on a network stack. */
export function failingCalls(stack: object): FailingCall[] {
  return [...(byStack.get(stack)?.values() ?? [])].filter((call) => !isOver(call))
}
