/**
 * Upstream's status codes. Preemption may resolve `Unschedulable` but not `UnschedulableAndUnresolvable`. `Skip` means
 * that the plugin has nothing to do for this pod. `Wait` holds a pod before binding.
 */
export type Code = 'Error' | 'Unschedulable' | 'UnschedulableAndUnresolvable' | 'Wait' | 'Skip' | 'Pending'

/** A plugin's result other than success, which is `undefined`. */
export interface Status {
  readonly code: Code
  readonly reasons: readonly string[]
  /** The plugin that returned it, set by the framework. */
  readonly plugin?: string
  /** For a plugin with several rules: the one behind each reason, or the scarce resource. */
  readonly details?: readonly string[]
}

export function unschedulable(...reasons: string[]): Status {
  return { code: 'Unschedulable', reasons }
}

export function unresolvable(...reasons: string[]): Status {
  return { code: 'UnschedulableAndUnresolvable', reasons }
}

export function detailed(status: Status, ...details: string[]): Status {
  return { ...status, details }
}

export function failed(error: unknown): Status {
  return { code: 'Error', reasons: [error instanceof Error ? error.message : String(error)] }
}

export const skip: Status = { code: 'Skip', reasons: [] }

/** Whether the status is a rejection rather than an error. */
export function isRejected(status: Status): boolean {
  return status.code === 'Unschedulable' || status.code === 'UnschedulableAndUnresolvable' || status.code === 'Pending'
}

export function messageOf(status: Status | undefined): string {
  return status ? status.reasons.join(', ') : ''
}
