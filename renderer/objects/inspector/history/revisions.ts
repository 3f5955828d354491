import type { EtcdHistory, EtcdVersionView, EtcdWriteView } from '../../../../preload/contract/etcd.ts'
import { differences, type Change } from './object-diff.ts'

/** One version of an object, with its diff against the previous version. */
export interface Revision {
  readonly revision: number
  /** Undefined if the previous version is unknown (compacted, or beyond the requested limit). */
  readonly changes: readonly Change[] | undefined
  readonly created: boolean
  readonly write: EtcdWriteView | undefined
  /** The field managers whose entry this version added or updated: `kubelet`, `kubectl-client-side-apply`. */
  readonly managers: readonly string[]
  /** The write time in ms. Exact if the write was recorded; otherwise from managedFields, to the second. */
  readonly time: number | undefined
  readonly exact: boolean
}

interface ManagedEntry {
  readonly manager?: string
  readonly operation?: string
  readonly subresource?: string
  readonly time?: string
}

/** The versions in a history, newest first, each diffed against the previous one. */
export function revisionsOf(history: EtcdHistory): Revision[] {
  const objects = history.versions.map((version) => parsed(version))
  return history.versions.map((version, index) => {
    const object = objects[index]
    const isLast = index === history.versions.length - 1
    const created = isLast && history.end === 'created'
    const previous = isLast ? undefined : objects[index + 1]
    const renewed = renewedEntries(created ? undefined : previous, object)
    const stamped = newestTime(isLast && !created ? [] : renewed)
    return {
      revision: version.modRevision,
      changes: isLast ? undefined : differences(previous, object),
      created,
      write: version.write,
      managers: isLast && !created ? [] : [...new Set(renewed.map((entry) => entry.manager ?? ''))].filter(Boolean),
      time: version.write?.time ?? stamped,
      exact: version.write !== undefined,
    }
  })
}

function parsed(version: EtcdVersionView): Record<string, unknown> {
  try {
    return JSON.parse(version.value) as Record<string, unknown>
  } catch {
    return { value: version.value }
  }
}

function entriesOf(object: Record<string, unknown> | undefined): readonly ManagedEntry[] {
  const entries = (object?.metadata as { managedFields?: unknown } | undefined)?.managedFields
  return Array.isArray(entries) ? (entries as ManagedEntry[]) : []
}

function renewedEntries(
  before: Record<string, unknown> | undefined,
  after: Record<string, unknown> | undefined,
): ManagedEntry[] {
  const known = new Set(entriesOf(before).map((entry) => JSON.stringify(entry)))
  return entriesOf(after).filter((entry) => !known.has(JSON.stringify(entry)))
}

function newestTime(entries: readonly ManagedEntry[]): number | undefined {
  const times = entries.map((entry) => Date.parse(entry.time ?? '')).filter((time) => !Number.isNaN(time))
  return times.length > 0 ? Math.max(...times) : undefined
}
