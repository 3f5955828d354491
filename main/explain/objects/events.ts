import type { ApiObject } from './object.ts'

/** The fields of a core/v1 Event that the window uses. */
export interface ClusterEvent extends ApiObject {
  readonly type?: string
  readonly reason?: string
  readonly message?: string
  readonly count?: number
  readonly firstTimestamp?: string | null
  readonly lastTimestamp?: string | null
  readonly eventTime?: string | null
  readonly reportingComponent?: string
  readonly source?: { readonly component?: string }
  readonly series?: { readonly lastObservedTime?: string }
  readonly involvedObject?: { readonly kind?: string; readonly name?: string; readonly namespace?: string }
}

export function lastSeen(event: ClusterEvent): string | undefined {
  return (
    event.series?.lastObservedTime ??
    event.lastTimestamp ??
    event.eventTime ??
    event.firstTimestamp ??
    event.metadata.creationTimestamp
  )
}

/** Sorts newest first. Events with equal timestamps are in reverse order of arrival. */
export function sortEvents(events: readonly ApiObject[]): readonly ClusterEvent[] {
  return (events as readonly ClusterEvent[])
    .map((event, index) => ({ event, index, at: Date.parse(lastSeen(event) ?? '') || 0 }))
    .sort((a, b) => b.at - a.at || b.index - a.index)
    .map((entry) => entry.event)
}
