import { computed, type ComputedRef } from 'vue'
import type { CoreEvent } from '../../../../main/api/generated/types.ts'
import { usePath } from '../../../shared/api/collection.ts'
import { sortEvents } from '../../../../main/explain/objects/events.ts'
import { withFieldSelector } from '../../../shared/api/field-selector.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { whyUnavailable } from '../../../shared/bridge/availability.ts'
import type { TopicState } from '../../../shared/stores/topic.ts'
import { sourceUid } from '../../../../main/api/machinery/pod.ts'

/** Why a component's published state is missing, as the start of a gap. */
export function unpublished(component: string, state: string): string {
  const reason = whyUnavailable('observe.topic')
  if (reason === 'real-cluster') return `a real ${component} does not publish its ${state}`
  return reason === 'past'
    ? `the timeline does not keep the ${component}'s ${state}`
    : `the ${component} has published no ${state}`
}

/** The gap for a component that has exited since it published its state. */
export const outdated = (component: string, state: TopicState): string[] =>
  state === 'last-known' ? [`the ${component} has stopped, and this is its last known state.`] : []

/** The Events of a namespaced object, newest first. */
export function useEvents(object: () => ApiObject | undefined): {
  readonly items: ComputedRef<readonly CoreEvent[]>
  readonly gaps: ComputedRef<readonly string[]>
} {
  const { items, error } = usePath(() => {
    const known = object()
    const path = `/api/v1/namespaces/${encodeURIComponent(known?.metadata.namespace ?? '')}/events`
    return known && withFieldSelector(path, { 'involvedObject.uid': sourceUid(known.metadata) })
  })
  return {
    items: computed(() => sortEvents(items.value) as readonly CoreEvent[]),
    gaps: computed(() => (error.value ? ['its Events could not be read.'] : [])),
  }
}
