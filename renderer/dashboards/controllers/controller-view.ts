export const controllerTopic = 'controller/'

/** The data used to choose the default controller. */
export interface ControllerActivity {
  readonly topic: string
  readonly runs: number
  /** Virtual ms, or -1 if it has never reconciled. */
  readonly lastRunAt: number
}

/** The controller that reconciled last, with ties broken by reconcile count. Undefined if none has reconciled. */
export function mostRecentlyActive(loops: Iterable<ControllerActivity>): string | undefined {
  let best: ControllerActivity | undefined
  for (const loop of loops)
    if (
      loop.lastRunAt >= 0 &&
      (!best || loop.lastRunAt > best.lastRunAt || (loop.lastRunAt === best.lastRunAt && loop.runs > best.runs))
    )
      best = loop
  return best?.topic
}

export function meanMs(duration: { readonly count: number; readonly sum: number }): number {
  return duration.count === 0 ? 0 : duration.sum / duration.count
}
