import { defineStore } from 'pinia'
import { ref, shallowRef, watch } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { usePaths } from '../api/collection.ts'
import { loggedPaths, WatchLog } from '../api/watch-log.ts'
import { isOffered } from '../bridge/availability.ts'
import { useCluster } from './cluster.ts'
import { useLab } from './lab.ts'
import { useTime } from './time.ts'

/** The past of a cluster that has no timeline: what the watches of its workloads, pods and nodes have seen. */
export const useWatchedPast = defineStore('watched-past', () => {
  const cluster = useCluster()
  const lab = useLab()
  const time = useTime()
  const log = shallowRef(new WatchLog())
  /** Counts what was recorded. */
  const changes = ref(0)

  // The cluster's clock, which does not reach a hidden window.
  let offsetMs = 0
  let latest = 0
  watch(
    () => time.state,
    (state) => state && (offsetMs = state.now - Date.now()),
    { immediate: true, flush: 'sync' },
  )
  const now = (): number => (latest = Math.max(latest, Date.now() + offsetMs))

  const collections = usePaths(() => (isOffered('time.life') || !time.known ? [] : [...loggedPaths.values()]))
  watch(
    [collections, () => lab.scope],
    ([all], _, onCleanup) => {
      // The objects of another namespace were neither created nor deleted by the change of scope.
      const own = (log.value = new WatchLog())
      const record = (objects: Iterable<ApiObject>, isDeleted: boolean): void => {
        const at = now()
        for (const object of objects) if (lab.covers(object.metadata.namespace)) own.record(object, isDeleted, at)
        changes.value++
      }
      const stops = [...all.values()].map((collection) => collection.follow(record))
      onCleanup(() => stops.forEach((stop) => stop()))
    },
    { immediate: true },
  )
  watch(
    () => cluster.podsState,
    (state) => {
      log.value.setConnected(state !== 'stale', now())
      changes.value++
    },
    { flush: 'sync' },
  )
  return { log, changes, now }
})
