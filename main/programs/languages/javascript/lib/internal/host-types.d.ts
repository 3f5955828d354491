import type { Callback } from '../../engine.ts'
import type { libraryCalls } from '../../library.ts'
import type { moduleLoader } from '../../module-loader.ts'
import type { nodeCalls } from '../../node.ts'
import type { textCalls } from '../../text-calls.ts'

type Calls = ReturnType<typeof nodeCalls> &
  ReturnType<typeof moduleLoader>['calls'] &
  typeof libraryCalls &
  typeof textCalls & { runJobs(): void; wrapHandlers(): void }

type Argument<T> = T extends Callback<infer Values> ? (...values: Values) => void : T
type Arguments<Values> = { [At in keyof Values]: Argument<Values[At]> }

/** A host call as the library sees it. */
export type Host = <Name extends keyof Calls>(
  name: Name,
  ...values: Extract<Arguments<Parameters<Calls[Name]>>, readonly unknown[]>
) => ReturnType<Calls[Name]>
