export { default as isDeepStrictEqual } from 'fast-deep-equal'
export { default as stripVTControlCharacters } from 'strip-ansi'

export function promisify(run: (...values: unknown[]) => void): (...values: unknown[]) => Promise<unknown> {
  return (...values) =>
    new Promise((resolve, reject) =>
      run(...values, (error: Error | null, result: unknown) => (error ? reject(error) : resolve(result))),
    )
}
