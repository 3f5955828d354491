/** A command failed. This also ends a running macro. Without a message it is vim's silent beep. */
export class VimError extends Error {}

/** The terminal is gone. */
export class HangUp extends Error {}

export function fail(message = ''): never {
  throw new VimError(message)
}

export function notSimulated(what: string): never {
  fail(`${what} is not simulated in Orrery's vim`)
}
