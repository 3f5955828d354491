import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { FindingSummary } from '../api/finding-health.ts'
import type { ApiObject } from '../api/object.ts'

export type Diagnoser = (object: ApiObject) => FindingSummary | undefined

/** What Problems lists, for the status marks. The problem count fills it, so it is empty while nothing is counted. */
export const useFindings = defineStore('findings', () => {
  const byUid = shallowRef<ReadonlyMap<string, FindingSummary>>(new Map())
  /** For the kinds that are not counted, such as routes and custom resources. */
  const diagnoseOther = shallowRef<Diagnoser>()
  let published = '[]'

  return {
    diagnoseOther,
    of: (object: ApiObject): FindingSummary | undefined =>
      byUid.value.get(object.metadata.uid ?? '') ?? diagnoseOther.value?.(object),
    /** Ignores an equal list, because every mark in the window depends on it. */
    publish(entries: readonly (readonly [uid: string, finding: FindingSummary])[]): void {
      const text = JSON.stringify(entries)
      if (text !== published) byUid.value = new Map(entries)
      published = text
    },
  }
})
