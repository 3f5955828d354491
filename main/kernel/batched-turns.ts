import type { Host } from './host.ts'

/** Queues several turns at once, to save trips through the event loop. Batches grow, since most runs are short. */
export function batchedTurns(
  queueTask: (task: () => void) => void,
  lengthMin: number,
  lengthMax: number,
): Host['turns'] {
  return (turn) => {
    let stopped = false
    let length = lengthMin
    const one = (): void => {
      if (!stopped && !turn()) stopped = true
    }
    const batch = (): void => {
      one()
      if (stopped) return
      for (let index = 1; index < length; index++) queueTask(one)
      length = Math.min(length * 2, lengthMax)
      queueTask(batch)
    }
    queueTask(batch)
  }
}
