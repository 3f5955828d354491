/** Carries the cause of a failure, as data, from the code that throws to the observer. Clients never see it. */
import type { Failures, ObjectFailure, Stage } from '../../../preload/contract/object-failure.ts'
import type { Trace } from '../../kernel/trace.ts'

export interface FailureReport extends ObjectFailure {
  readonly name: 'object-failure'
}

const causes = new WeakMap<object, Pick<ObjectFailure, 'stage' | 'failure'>>()

export function withFailure<E extends object, S extends Stage>(error: E, stage: S, failure: Failures[S]): E {
  causes.set(error, { stage, failure })
  return error
}

/** For an error that wraps or replaces `source`. */
export function withFailureOf<E extends object>(error: E, source: unknown): E {
  const cause = causes.get(source as object)
  if (cause) causes.set(error, cause)
  return error
}

export function failureIn<S extends Stage>(error: unknown, stage: S): Failures[S] | undefined {
  const cause = causes.get(error as object)
  return cause?.stage === stage ? (cause.failure as Failures[S]) : undefined
}

export function reportFailure<S extends Stage>(
  trace: Trace,
  subject: string | undefined,
  stage: S,
  failure: Failures[S],
  container = '',
): void {
  if (!subject) return
  const report: FailureReport = { name: 'object-failure', subject, container, stage, failure }
  trace.emit(trace.current, report)
}
