import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import { bridge } from '../bridge/bridge.ts'
import { readJson } from './client.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import {
  discoveryType,
  resourceName,
  resourcesOf,
  type DiscoveryList,
  type Resource,
} from '../../../main/explain/objects/resources.ts'

export { apiVersionOf, resourceName, resourcePath, type Resource } from '../../../main/explain/objects/resources.ts'

/** The API server's discovery data. Loaded when the lab becomes reachable, and on `refresh`. */
export const useDiscovery = defineStore('discovery', () => {
  const resources = shallowRef<readonly Resource[]>([])
  const error = shallowRef<Error>()
  const loaded = computed(() => resources.value.length > 0)
  let attempt = 0
  let latest: Promise<void> | undefined

  const load = async (): Promise<void> => {
    const ownAttempt = ++attempt
    try {
      const lists = await Promise.all(['/api', '/apis'].map((path) => readJson<DiscoveryList>(path, discoveryType)))
      if (ownAttempt !== attempt) return
      resources.value = lists.flatMap(resourcesOf)
      error.value = undefined
    } catch (cause) {
      if (ownAttempt !== attempt) return
      error.value = cause as Error
      setTimeout(() => ownAttempt === attempt && void refresh(), 1_000)
    }
  }
  /** A newer refresh discards this one's answer, so the caller waits for the newest. */
  const refresh = async (): Promise<void> => {
    latest = load()
    for (let awaited; awaited !== latest;) await (awaited = latest)
  }
  bridge().onState((state) => {
    if (state === 'open') void refresh()
    else attempt++
  })

  /** The resources that support list and watch, which the window needs to show them. */
  const listable = computed(() =>
    resources.value.filter((resource) => resource.verbs.includes('list') && resource.verbs.includes('watch')),
  )
  const byKind = computed(
    () => new Map(listable.value.map((resource) => [`${resource.group}/${resource.kind}`, resource])),
  )
  const byName = computed(() => new Map(listable.value.map((resource) => [resourceName(resource), resource])))

  return {
    resources,
    listable,
    loaded,
    error,
    refresh,
    forKind: (reference: Pick<ObjectReference, 'group' | 'kind'>): Resource | undefined =>
      byKind.value.get(`${reference.group}/${reference.kind}`),
    /** Looks up a resource by kubectl's full name: `pods`, `deployments.apps`. */
    named: (name: string): Resource | undefined => byName.value.get(name),
  }
})
