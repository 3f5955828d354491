/** A resource from API discovery. */
export interface Resource {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly plural: string
  readonly singular: string
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  readonly shortNames: readonly string[]
  readonly subresources: readonly string[]
}

/** `deployments.apps`, as kubectl names it. */
export function resourceName(resource: Pick<Resource, 'group' | 'plural'>): string {
  return resource.group ? `${resource.plural}.${resource.group}` : resource.plural
}

export function apiVersionOf({ group, version }: Pick<Resource, 'group' | 'version'>): string {
  return group ? `${group}/${version}` : version
}

export function resourcePath(
  resource: Pick<Resource, 'group' | 'version' | 'plural' | 'namespaced'>,
  namespace = '',
  name = '',
  subresource = '',
): string {
  const root = resource.group ? `/apis/${resource.group}/${resource.version}` : `/api/${resource.version}`
  const scope = resource.namespaced && namespace ? `/namespaces/${encodeURIComponent(namespace)}` : ''
  return `${root}${scope}/${resource.plural}${name ? `/${encodeURIComponent(name)}` : ''}${subresource ? `/${subresource}` : ''}`
}

export interface DiscoveryList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string }
    readonly versions?: readonly {
      readonly version: string
      readonly resources?: readonly {
        readonly resource: string
        readonly responseKind?: { readonly kind?: string }
        readonly scope: string
        readonly singularResource?: string
        readonly shortNames?: readonly string[]
        readonly verbs?: readonly string[]
        readonly subresources?: readonly { readonly subresource: string }[]
      }[]
    }[]
  }[]
}

/** Resources of an aggregated discovery document, each group in its preferred (first) version. */
export function resourcesOf(list: DiscoveryList): Resource[] {
  const resources: Resource[] = []
  for (const group of list.items ?? []) {
    const seen = new Set<string>()
    for (const version of group.versions ?? []) {
      for (const entry of version.resources ?? []) {
        if (seen.has(entry.resource)) continue
        seen.add(entry.resource)
        resources.push({
          group: group.metadata?.name ?? '',
          version: version.version,
          kind: entry.responseKind?.kind ?? '',
          plural: entry.resource,
          singular: entry.singularResource ?? '',
          namespaced: entry.scope === 'Namespaced',
          verbs: entry.verbs ?? [],
          shortNames: entry.shortNames ?? [],
          subresources: (entry.subresources ?? []).map((subresource) => subresource.subresource),
        })
      }
    }
  }
  return resources
}

export const discoveryType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json'
