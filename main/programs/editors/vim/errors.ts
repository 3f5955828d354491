/** A failed vim command, which also aborts a running macro. An empty message represents vim's beep. */
export class VimError extends Error {
  /** Set if the command failed because this feature is not simulated. */
  feature: string | undefined
}

/** Thrown when the terminal has been closed. */
export class HangUp extends Error {}

export function fail(message = ''): never {
  throw new VimError(message)
}

export function notSimulated(what: string): never {
  throw Object.assign(new VimError(`${what} is not simulated in Orrery's vim`), { feature: what })
}
