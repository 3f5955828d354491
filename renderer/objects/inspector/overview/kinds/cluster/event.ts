import type { CoreEvent } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { inline, time, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview<CoreEvent>('Event', (event) => [
  facts('', event, {
    Type: 'type',
    Reason: 'reason',
    Message: ['message', words(event.message)],
    Field: 'involvedObject.fieldPath',
    Source: ['source', inline(event.source?.component ?? event.reportingComponent, event.source?.host)],
    Count: ['count', event.series?.count ?? event.count ?? 1],
    'First seen': ['firstTimestamp', time(event.firstTimestamp ?? event.eventTime)],
    'Last seen': ['lastTimestamp', time(event.series?.lastObservedTime ?? event.lastTimestamp)],
  }),
])
