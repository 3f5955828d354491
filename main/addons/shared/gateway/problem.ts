/** Why a status condition is not in its healthy state. */
export interface Problem {
  readonly reason: string
  readonly message: string
  /** Set if the cause is a limit of the simulation. The reconciler records a note for it. */
  readonly feature?: string
}

export function notSimulated(feature: string, reason = 'UnsupportedValue'): Problem {
  return { reason, message: `${feature} is not simulated`, feature }
}

/** Refuses the first field that is not in `known`, so that fields of the experimental channel are never ignored. */
export function unknownField(object: object | undefined, path: string, known: readonly string[]): Problem | undefined {
  const name = Object.keys(object ?? {}).find((key) => !known.includes(key))
  return name === undefined ? undefined : notSimulated(`${path}.${name}`)
}

export function isProblem(result: object): result is Problem {
  return 'reason' in result
}
