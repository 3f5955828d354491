/**
 * Calls `send` once everything that the simulation has written so far is durable on the host. Calls keep their order.
 * All external output passes through it, so that no client sees a state that a crash could undo.
 */
export interface OutputGate {
  /** `onBlocked` is called at most once, with a message for the user, if the host's disk refuses those writes. */
  (send: () => void, onBlocked?: (message: string) => void): void
  /** That message, while the disk refuses them. */
  readonly blocked?: () => string | undefined
}

/** For a simulation that stores nothing. */
export const openGate: OutputGate = (send) => send()

/** The gate of one terminal, which calls `notify` once each time that its output is blocked. */
export function notifying(gate: OutputGate, notify: (message: string) => void): (send: () => void) => void {
  let isNotified = false
  const onBlocked = (message: string): void => {
    if (!isNotified) notify(message)
    isNotified = true
  }
  return (send) =>
    gate(() => {
      isNotified = false
      send()
    }, onBlocked)
}
