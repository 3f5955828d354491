import type { Host } from './host.ts'

export const wallClock: Pick<Host, 'wallNow' | 'wallWait'> = {
  wallNow: () => Date.now(),
  wallWait(delayMs, wake) {
    const timer = setTimeout(wake, Math.max(0, Math.ceil(delayMs)))
    return () => clearTimeout(timer)
  },
}
