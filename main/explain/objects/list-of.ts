/** A manifest's objects are unvalidated until the API server has accepted them, so lists may be anything. */
export const listOf = <T>(list: readonly T[] | undefined): readonly T[] =>
  Array.isArray(list) ? (list as readonly T[]).filter((item) => typeof item === 'object' && item !== null) : []
