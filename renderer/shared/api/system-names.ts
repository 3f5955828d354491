/** Applies the map's rule for the cluster's own objects (`isSystem`) to records and counts, which have only names. */
import { shallowRef, watch, type ShallowRef } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { workloadOfPod } from '../design/workload-colour.ts'

type Kind = 'Pod' | 'Service'

/** The names that only a label shows to be the system's, such as an add-on's. */
const labelled: Readonly<Record<Kind, ShallowRef<ReadonlySet<string>>>> = {
  Pod: shallowRef(new Set()),
  Service: shallowRef(new Set()),
}

/** A pod goes by its workload's name, which still holds when the pod is gone. */
const nameOf = (kind: Kind, key: string): string => (kind === 'Pod' ? workloadOfPod(key) : key)

function isSystemKey(kind: Kind, key: string): boolean {
  const [namespace = '', name = ''] = key.split('/')
  return (
    isSystem({ apiVersion: 'v1', kind, metadata: { namespace, name } }) || labelled[kind].value.has(nameOf(kind, key))
  )
}

/** `key` is `namespace/name`, of a pod or of its workload. */
export const isSystemPod = (key: string): boolean => isSystemKey('Pod', key)

/** `name` is `namespace/name`, with or without a port. */
export const isSystemService = (name: string): boolean => isSystemKey('Service', name.replace(/:.*/, ''))

/** Learns the names from a watched list, for as long as the calling scope lasts. */
export function learnSystemNames(kind: Kind, objects: () => readonly ApiObject[]): void {
  // As text, the names notify the pictures only when they differ.
  const names = (): string =>
    [
      ...new Set(
        objects()
          .filter(isSystem)
          .map((object) => nameOf(kind, keyOf(object))),
      ),
    ].join(' ')
  watch(names, (text) => (labelled[kind].value = new Set(text.match(/\S+/g))), { immediate: true })
}
