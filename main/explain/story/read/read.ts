import type { RecordKind } from '../../../../preload/contract/topics/records.ts'
import { groupBy } from '../../objects/group-by.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import type { Selection } from '../../observer/history/selection.ts'
import type { Observation } from '../acts/event.ts'
import { readAdmission } from './admission.ts'
import { readConnections, readLookups, readRules } from './network.ts'
import { readCalls, readLanes } from './node.ts'
import {
  readAbsences,
  readCloudCalls,
  readDecisions,
  readEdits,
  readEntries,
  readHandovers,
  readLoads,
  readSpans,
} from './others.ts'
import { readRequests } from './requests.ts'
import { readWrites } from './writes.ts'

/** Gets the records of one kind, every version of them and oldest first. */
type Reader<R> = (records: readonly R[], selection: Selection) => Observation[]

/** A kind without a reader only gives other events their reasons. Events of one moment keep this order. */
const readers: { readonly [K in RecordKind]?: Reader<StoredRecord<K>> } = {
  request: (records, selection) => [
    ...readRequests(records),
    ...readAdmission(records),
    ...readWrites(records, selection),
  ],
  'etcd-write': readEntries,
  'cloud-call': readCloudCalls,
  'rule-change': readRules,
  lookup: readLookups,
  connection: readConnections,
  'pod-lane': readLanes,
  'cri-call': readCalls,
  span: readSpans,
  'component-decision': readDecisions,
  absence: readAbsences,
  handover: readHandovers,
  'container-edit': readEdits,
  load: readLoads,
}

export function observationsOf(selection: Selection): Observation[] {
  const byKind = groupBy(selection.records, ({ kind }) => [kind])
  return Object.entries(readers).flatMap(([kind, read]) =>
    (read as Reader<StoredRecord>)(byKind.get(kind) ?? [], selection),
  )
}
