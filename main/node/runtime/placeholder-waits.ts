/** A script that polls a placeholder would wait forever for the real application's answer. */
import type { Container } from './container.ts'
import { noteEffect } from './images/placeholder-note.ts'

/** It polls if it has asked this often, for this long. */
const attemptsMin = 3
const patienceMs = 30_000

export interface PlaceholderWait {
  /** The placeholder's image. */
  readonly image: string
  readonly since: number
  readonly lastAt: number
  readonly attempts: number
}

/**
 * Counts a call to a placeholder's port or program, and ends a step that polls. `image` is undefined for any other
 * connection, which may be the real reason to wait.
 */
export function countAttempt(container: Container, image: string | undefined): void {
  const { processes, config, placeholderWait, substitute } = container
  container.placeholderWait = undefined
  if (!processes || image === undefined || substitute) return
  const now = processes.kernel.now()
  const { since = now, attempts = 0 } = placeholderWait ?? {}
  container.placeholderWait = { image, since, lastAt: now, attempts: attempts + 1 }
  const mayEnd = config.isInit || (config.runsToCompletion && container.image.placeholder)
  const main = processes.get(processes.mainPid)
  if (!mayEnd || !main) return
  const end = (): void => {
    noteEffect(main, 'so this step stops waiting for it', image)
    main.end(0, 0)
  }
  if (attempts + 1 >= attemptsMin && now - since >= patienceMs) main.clock.after(0, end)
  // A database client gets no answer at all, and keeps its connection open.
  else if (attempts === 0)
    main.clock.after(patienceMs, () => {
      if (container.placeholderWait?.since === since && processes.stack.parent && processes.stack.connectionCount > 0)
        end()
    })
}

/** The placeholder whose answer a container may have given up on just now. */
export const lastAwaited = ({ placeholderWait: wait }: Container, now: number): PlaceholderWait | undefined =>
  wait && now - wait.lastAt < patienceMs ? wait : undefined
