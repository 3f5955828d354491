import type { ApiClient } from '../../../api/client/contract.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { CliError } from '../cli-error.ts'
import { withMistake } from '../mistake.ts'

/** A resource as discovery describes it. */
export interface ApiResource {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly plural: string
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  readonly subresources: readonly string[]
}

/** Returns the apiVersion, such as `apps/v1` or `v1`. */
export function groupVersionOf(resource: Pick<ApiResource, 'group' | 'version'>): string {
  return resource.group === '' ? resource.version : `${resource.group}/${resource.version}`
}

/** Returns kubectl's name for a resource type, such as `deployments.apps` or `pods`. */
export function typeName(resource: Pick<ApiResource, 'group' | 'plural'>): string {
  return resource.group === '' ? resource.plural : `${resource.plural}.${resource.group}`
}

interface AggregatedDiscovery {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string }
    readonly versions?: readonly {
      readonly version: string
      readonly freshness?: string
      readonly resources?: readonly {
        readonly resource: string
        readonly responseKind?: { readonly kind?: string }
        readonly scope?: string
        readonly singularResource?: string
        readonly verbs?: readonly string[]
        readonly shortNames?: readonly string[]
        readonly categories?: readonly string[]
        readonly subresources?: readonly { readonly subresource: string }[]
      }[]
    }[]
  }[]
}

/** The Accept header for aggregated discovery. Older servers respond with a plain list of groups. */
export const aggregated = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/** Resolves the resource names that users type, using the server's discovery. Equivalent to client-go's RESTMapper. */
export class ResourceMapper {
  readonly #client: ApiClient
  #resources: Promise<readonly ApiResource[]> | undefined
  /** What `all` has found so far, for a caller that must send no request. */
  known: readonly ApiResource[] = []

  readonly #warn: (text: string) => void

  constructor(client: ApiClient, warn: (text: string) => void) {
    this.#warn = warn
    this.#client = client
  }

  /** All resources, the core group first, each group's preferred version first. */
  all(): Promise<readonly ApiResource[]> {
    return (this.#resources ??= this.#discover())
  }

  /**
   * Finds a resource by plural, singular, short name or kind, with optional version and group: `deploy`,
   * `deployments.apps`, `deployments.v1.apps`.
   */
  async byName(name: string): Promise<ApiResource> {
    const resources = await this.all()
    const wanted = name.toLowerCase()
    const [first, ...rest] = wanted.split('.')
    const found =
      best(resources, wanted, () => true) ??
      (rest.length > 0 ? best(resources, first!, (resource) => resource.group === rest.join('.')) : undefined) ??
      (rest.length > 0
        ? best(resources, first!, (resource) => resource.group.startsWith(rest.join('.')))
        : undefined) ??
      (rest.length > 0
        ? best(
            resources,
            first!,
            (resource) =>
              resource.version === rest[0] &&
              (rest.length === 2 && rest[1] === ''
                ? resource.group === ''
                : rest.length > 1 && resource.group.startsWith(rest.slice(1).join('.'))),
          )
        : undefined)
    if (!found)
      throw withMistake(new CliError(`the server doesn't have a resource type "${name.split('.')[0]!}"`), {
        reason: 'unknown-type',
        name,
      })
    if (found.plural !== wanted && found.singular !== wanted && found.shortNames.includes(wanted)) {
      const shadowed = new Set(resources.filter(({ shortNames }) => shortNames.includes(wanted)).map(typeName))
      shadowed.delete(typeName(found))
      for (const other of shadowed)
        this.#warn(`short name "${wanted}" could also match lower priority resource ${other}`)
    }
    return found
  }

  /** Resources of a category such as `all`; empty when there is no such category. */
  async byCategory(category: string): Promise<readonly ApiResource[]> {
    const members = (await this.all()).filter((resource) => resource.categories.includes(category))
    return members.filter(
      (resource, index) => members.findIndex((other) => typeName(other) === typeName(resource)) === index,
    )
  }

  /** Whether the server serves the API version, but not this kind in it. */
  async lacksKind(apiVersion: string, kind: string): Promise<boolean> {
    const version = (await this.all()).filter((resource) => groupVersionOf(resource) === apiVersion)
    return version.length > 0 && !version.some((resource) => resource.kind === kind)
  }

  /** Finds the resource for an apiVersion and kind. Throws kubectl's error if the server does not serve it. */
  async byKind(apiVersion: string, kind: string, name = '', namespace = '', source?: string): Promise<ApiResource> {
    const resources = await this.all()
    const found = resources.find(
      (resource) => groupVersionOf(resource) === apiVersion && resource.kind === kind && !resource.plural.includes('/'),
    )
    if (found) return found
    throw new CliError(
      `resource mapping not found for name: "${name}" namespace: "${namespace}" from "${source ?? ''}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    )
  }

  async #discover(): Promise<readonly ApiResource[]> {
    // Fetch sequentially, because a second connection's TLS handshake costs more than a request.
    const groups = [await this.#fetch('/api'), await this.#fetch('/apis')].flatMap((list) => list.items ?? [])
    const resources: ApiResource[] = []
    for (const group of groups) {
      for (const version of group.versions ?? []) {
        // Skip the versions of an aggregated API server that is unavailable.
        if (version.freshness === 'Stale') continue
        for (const entry of version.resources ?? []) {
          resources.push({
            group: group.metadata?.name ?? '',
            version: version.version,
            kind: entry.responseKind?.kind ?? '',
            plural: entry.resource,
            singular: entry.singularResource ?? '',
            shortNames: entry.shortNames ?? [],
            categories: entry.categories ?? [],
            namespaced: entry.scope === 'Namespaced',
            verbs: entry.verbs ?? [],
            subresources: (entry.subresources ?? []).map((sub) => sub.subresource),
          })
        }
      }
    }
    return (this.known = resources)
  }

  async #fetch(path: string): Promise<AggregatedDiscovery> {
    const response = await this.#client.raw('GET', path, undefined, { accept: aggregated })
    const body = response.body
    const value: unknown = body instanceof Uint8Array ? JSON.parse(new TextDecoder().decode(body)) : body
    if (response.status >= 400) throw new StatusError(value as never)
    return value as AggregatedDiscovery
  }
}

/** Matches by plural, then singular, short name and kind. Ties go to the group that discovery lists first. */
function best(
  resources: readonly ApiResource[],
  name: string,
  matches: (resource: ApiResource) => boolean,
): ApiResource | undefined {
  const matchers: ((resource: ApiResource) => boolean)[] = [
    (resource) => resource.plural === name,
    (resource) => resource.singular === name,
    (resource) => resource.shortNames.includes(name),
    (resource) => resource.kind.toLowerCase() === name,
  ]
  for (const way of matchers) {
    const found = resources.find((resource) => way(resource) && matches(resource))
    if (found) return found
  }
  return undefined
}
