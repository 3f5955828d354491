/** A random seed for a drill or an exam. */
export const randomSeed = (): number => 1 + Math.floor(Math.random() * 999_999)
