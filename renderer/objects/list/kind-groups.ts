import { resourceName, type Resource } from '../../shared/api/discovery.ts'

export interface KindGroup {
  readonly name: string
  readonly resources: readonly Resource[]
}

/** Resources by kubectl's full name, most used first. A leading dot matches the remaining resources of an API group. */
const purposes: Readonly<Record<string, string>> = {
  Workloads: `pods deployments.apps statefulsets.apps daemonsets.apps jobs.batch cronjobs.batch replicasets.apps
    horizontalpodautoscalers.autoscaling poddisruptionbudgets.policy`,
  Network: `services ingresses.networking.k8s.io networkpolicies.networking.k8s.io endpointslices.discovery.k8s.io
    endpoints ingressclasses.networking.k8s.io .gateway.networking.k8s.io`,
  Configuration: 'configmaps secrets resourcequotas limitranges',
  Storage: 'persistentvolumeclaims persistentvolumes storageclasses.storage.k8s.io .snapshot.storage.k8s.io',
  Access: `serviceaccounts roles.rbac.authorization.k8s.io rolebindings.rbac.authorization.k8s.io
    .rbac.authorization.k8s.io certificatesigningrequests.certificates.k8s.io`,
  Cluster: 'nodes namespaces events customresourcedefinitions.apiextensions.k8s.io',
}
const places = new Map(
  Object.entries(purposes)
    .flatMap(([purpose, names]) => names.split(/\s+/).map((name) => ({ purpose, name })))
    .map(({ purpose, name }, rank) => [name, { purpose, rank }]),
)

/** Built-in API groups have no dot or end in `k8s.io`. */
const isBuiltIn = (group: string): boolean => !group.includes('.') || group.endsWith('.k8s.io')

/** Kinds that match `filter`: by purpose, then custom resources by API group, then the other built-in groups. */
export function groupKinds(resources: readonly Resource[], filter = ''): KindGroup[] {
  const text = filter.trim().toLowerCase()
  const placed = resources
    .map((resource) => {
      const place = places.get(resourceName(resource)) ?? places.get(`.${resource.group}`)
      const rank = place?.rank ?? places.size + Number(isBuiltIn(resource.group))
      return { resource, rank, heading: place?.purpose ?? (resource.group || 'core') }
    })
    .filter(({ resource, heading }) =>
      [heading, resource.kind, resourceName(resource), ...resource.shortNames].join(' ').toLowerCase().includes(text),
    )
    .sort(
      (a, b) => a.rank - b.rank || a.heading.localeCompare(b.heading) || a.resource.kind.localeCompare(b.resource.kind),
    )
  return [...new Set(placed.map(({ heading }) => heading))].map((name) => ({
    name,
    resources: placed.filter(({ heading }) => heading === name).map(({ resource }) => resource),
  }))
}
