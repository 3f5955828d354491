/** An output that waits for the host's disk. */
export interface HeldOutput {
  readonly send: () => void
  onBlocked: ((message: string) => void) | undefined
}

/** Tells each output's client why it waits, once. */
export function reportBlocked(outputs: readonly HeldOutput[], message: string): void {
  for (const output of outputs) {
    const { onBlocked } = output
    output.onBlocked = undefined
    if (onBlocked) callGuarded(() => onBlocked(message))
  }
}

export function blockedMessage(error: Error): string {
  const cause = `cannot write to the lab's folder (${error.message})`
  return /\b(?:ENOSPC|EDQUOT)\b/.test(error.message)
    ? `waiting for disk space on this computer: ${cause}`
    : `waiting for this computer's disk: ${cause}`
}

/** One broken connection must not block the other outputs. */
export function callGuarded(call: () => void): void {
  try {
    call()
  } catch (error) {
    queueMicrotask(() => {
      throw error
    })
  }
}
