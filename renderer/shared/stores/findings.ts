import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { FindingSummary } from '../../../main/explain/diagnosis/marks.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

const none: ReadonlyMap<string, FindingSummary> = new Map()

/** What Problems lists, for the status marks. The problem count fills it, so it is empty while nothing is counted. */
export const useFindings = defineStore('findings', () => {
  const byUid = shallowRef(none)
  let published = '[]'

  return {
    byUid,
    of: (object: ApiObject): FindingSummary | undefined => byUid.value.get(object.metadata.uid ?? ''),
    /** Ignores an equal list, because every mark in the window depends on it. */
    publish(entries: readonly (readonly [uid: string, finding: FindingSummary])[]): void {
      const text = JSON.stringify(entries)
      if (text !== published) byUid.value = new Map(entries)
      published = text
    },
  }
})
