import { computed, type ComputedRef } from 'vue'
import { lazy } from '../../../../main/explain/diagnosis/lazy.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { podOf } from '../../../../main/explain/objects/relations/pod-template.ts'
import { isSystem } from '../../../../main/explain/objects/workloads.ts'
import { usePaths } from '../../../shared/api/collection.ts'
import { resourceName, resourcePath, useDiscovery, type Resource } from '../../../shared/api/discovery.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useLab } from '../../../shared/stores/lab.ts'

/** Workloads come first, so that a name that several objects share stands for the workload. */
const everywhere = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'services']
/** Too many to list on a real cluster for a search. */
const inLabs = [
  'cronjobs.batch',
  'jobs.batch',
  'ingresses.networking.k8s.io',
  'networkpolicies.networking.k8s.io',
  'horizontalpodautoscalers.autoscaling',
  'persistentvolumeclaims',
  'persistentvolumes',
  'configmaps',
  'secrets',
  'serviceaccounts',
  'resourcequotas',
  'namespaces',
]
/** Controllers write these, mostly under their owners' names. Pods come from the cluster's store. */
const derived = /^(?:pods|events|endpoints|endpointslices|leases|replicasets|controllerrevisions|csistoragecapacities)$/
/** Each kind costs a watch, and an operator may bring hundreds. */
const kindsMax = 60

/** The kinds above in their order, and then every other namespaced kind that users write. */
function labKinds(listable: readonly Resource[]): string[] {
  const others = listable.filter(({ namespaced, plural }) => namespaced && !derived.test(plural)).map(resourceName)
  return [...new Set([...everywhere, ...inLabs, ...others])].slice(0, kindsMax)
}

export interface ObjectIndex {
  readonly all: readonly ApiObject[]
  /** The user's objects, and the nodes with the workers first. */
  readonly byKind: ReadonlyMap<string, readonly ApiObject[]>
  /** A pod also goes by its workload's name. Where nothing has a name, it may be a nickname. */
  readonly named: (word: string) => readonly ApiObject[]
}

/** Every cluster has these. */
function isGiven(object: ApiObject): boolean {
  const { kind, metadata } = object
  if (kind === 'Namespace')
    return (
      metadata.name === 'default' ||
      isSystem({ kind, apiVersion: 'v1', metadata: { ...metadata, namespace: metadata.name } })
    )
  return isSystem(object) || metadata.name === (kind === 'ServiceAccount' ? 'default' : 'kube-root-ca.crt')
}

/** It is given too, but the user's pods run as it. */
const isDefaultAccount = (object: ApiObject): boolean =>
  object.kind === 'ServiceAccount' && object.metadata.name === 'default' && !isSystem(object)

function namesOf({ kind, metadata: { name, ownerReferences, labels } }: ApiObject): string[] {
  const owner = kind === 'Pod' ? ownerReferences?.[0] : undefined
  if (!owner || owner.kind === 'Node') return [name]
  return [name, owner.name.replace(`-${labels?.['pod-template-hash']}`, '')]
}

const roles: Readonly<Record<string, RegExp>> = {
  database: /postgres|mysql|mariadb|mongo|^db$/,
  db: /postgres|mysql|mariadb|mongo|^database$/,
  cache: /redis|valkey|memcached/,
  queue: /rabbitmq|kafka|nats/,
}

/** `shop-store` with the image `postgres` also goes by `shop`, `store`, `postgres` and `database`. */
function nicknamesOf(object: ApiObject): string[] {
  if (object.kind === 'Node') return isControlPlane(object) ? ['master'] : []
  const images = podOf(object)?.spec?.containers.map(({ image = '' }) => /([^/:@]*)([:@][^/]*)?$/.exec(image)![1]!)
  const parts = namesOf(object).at(-1)!.split('-')
  const words = [...parts.filter((part) => !/^\d+$/.test(part)), ...(images ?? [])]
  const played = Object.keys(roles).filter((role) => words.some((word) => roles[role]!.test(word)))
  return [...words, ...played]
}

const isControlPlane = ({ metadata }: ApiObject): number =>
  Number(metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined)

/** The objects that the palette finds. They are watched until the calling scope is disposed. */
export function useObjectIndex(): ComputedRef<ObjectIndex> {
  const [cluster, discovery, lab] = [useCluster(), useDiscovery(), useLab()]
  const collections = usePaths(() =>
    (lab.mayWatchAhead ? labKinds(discovery.listable) : everywhere).flatMap((name) => {
      const resource = discovery.named(name)
      return resource ? resourcePath(resource) : []
    }),
  )
  return computed(() => {
    const listed = [...collections.value.values()].flatMap(({ items }) => items.value)
    const nodes = cluster.nodes.toSorted((a, b) => isControlPlane(a) - isControlPlane(b))
    const all = [...listed, ...cluster.pods, ...nodes]
    const own = all.filter((object) => !isGiven(object))
    const byName = lazy(() =>
      groupBy([...own, ...all.filter(isGiven)], (object) =>
        object.metadata.name === 'default' ? [] : namesOf(object),
      ),
    )
    // A Service has no image, and takes the nicknames of the workload that shares its name.
    const byNickname = lazy(() =>
      groupBy(own, (object) => {
        const namesakes = object.kind === 'Service' ? byName().get(object.metadata.name)?.slice(0, 1) : []
        return [...new Set([object, ...(namesakes ?? [])].flatMap(nicknamesOf))]
      }),
    )
    return {
      all,
      byKind: groupBy([...own, ...all.filter(isDefaultAccount)], ({ kind }) => [kind]),
      named: (word) => byName().get(word) ?? byNickname().get(word) ?? [],
    }
  })
}
