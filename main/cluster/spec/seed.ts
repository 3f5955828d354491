export const defaultSeed = 1

export interface Seeded {
  readonly seed: number
  /** The user asked for the default seed. Any other seed is explicit without this. */
  readonly explicitSeed?: true
}

/** Whether the lab's first start must be reproducible, and so takes no entropy from the host. */
export function hasExplicitSeed({ seed, explicitSeed }: Seeded): boolean {
  return explicitSeed ?? seed !== defaultSeed
}

/** `given` is the user's value for the seed, if there was one. */
export function markExplicitSeed<T extends Seeded>(spec: T, given: unknown): T {
  return given === undefined || hasExplicitSeed(spec) ? spec : { ...spec, explicitSeed: true }
}
