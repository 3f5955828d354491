import { trendMs, trendStepMs } from '../../../kernel/tally-kind.ts'

/** Returns the end of the last step that is whole at `time`. */
export const trendEnd = (time: number): number => time - (time % trendStepMs)

/** Makes a value for each step of the trend that ends at `trendTo`, oldest first. */
export function trendSteps<T>(trendTo: number, stepOf: (start: number, end: number) => T): T[] {
  return Array.from({ length: trendMs / trendStepMs }, (_, index) => {
    const start = trendTo - trendMs + index * trendStepMs
    return stepOf(start, start + trendStepMs)
  })
}
