/** Builds the discovery documents, both aggregated and legacy (one per group version). */
import type { Kind, Subresource } from '../../../api/kinds/kind.ts'
import { longHash } from '../../../api/machinery/long-hash.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Resources } from '../registry/resources.ts'
import { nameOf } from '../pipeline/router.ts'

interface GroupVersions {
  readonly group: string
  readonly versions: readonly string[]
}

/** A group version that an extension API server serves. */
export interface RemoteVersion {
  readonly group: string
  readonly version: string
  /** The APIService's groupPriorityMinimum. */
  readonly groupPriority: number
  /** In the format of aggregated discovery. */
  readonly resources: readonly object[]
  /** Whether the last discovery request succeeded. */
  readonly fresh: boolean
}

/** The groups that extension API servers serve through this server. */
export interface RemoteGroups {
  /** Within each group, versions are in order of preference. */
  versions(): readonly RemoteVersion[]
  onChange(listener: () => void): void
}

interface ApiResource {
  readonly name: string
  readonly singularName: string
  readonly namespaced: boolean
  readonly group?: string
  readonly version?: string
  readonly kind: string
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly storageVersionHash?: string
}

/** Upstream orders groups by priority, not by name. */
const groupOrder = [
  '',
  'apiregistration.k8s.io',
  'apps',
  'events.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'storage.k8s.io',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'scheduling.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'discovery.k8s.io',
  'resource.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'storagemigration.k8s.io',
]

/** The priority of the groups of custom resources. */
const customGroupPriority = 1_000
/** The lowest priority of a built-in group. Upstream's priorities descend in steps of about 100. */
const lowestOwnPriority = 15_900

/** The sort rank of a group that is not in `groupOrder`, which follows all groups of higher priority. */
function rankOfPriority(priority: number): number {
  if (priority > 18_000) return -priority
  const above = Math.round((18_000 - priority) / 100)
  return priority >= lowestOwnPriority
    ? Math.min(groupOrder.length, above) - 0.5
    : groupOrder.length + (lowestOwnPriority - priority)
}

const tags = new WeakMap<object, string>()

/** Builds discovery documents on demand, and caches them until the served kinds change. */
export class Discovery {
  readonly #resources: Resources
  readonly #remote: RemoteGroups | undefined
  readonly #made = new Map<string, object>()

  constructor(resources: Resources, remote?: RemoteGroups) {
    this.#resources = resources
    this.#remote = remote
    resources.onChange(() => this.#made.clear())
    remote?.onChange(() => this.#made.clear())
  }

  /** Groups and versions in upstream's order. The core group is ''. */
  groups(): readonly GroupVersions[] {
    const versions = new Map<string, string[]>()
    for (const { kind } of this.#resources.all()) {
      const known = versions.get(kind.group)
      if (!known) versions.set(kind.group, [kind.version])
      else if (!known.includes(kind.version)) known.push(kind.version)
    }
    const groups = [...versions].map(([group, found]) => ({ group, versions: found.sort(compareVersions) }))
    const priorities = new Map<string, number>()
    for (const { group, version, groupPriority } of this.#remote?.versions() ?? []) {
      const known = groups.find((each) => each.group === group)
      if (!known) groups.push({ group, versions: [version] })
      else if (!known.versions.includes(version)) known.versions.push(version)
      if (!versions.has(group)) priorities.set(group, Math.max(groupPriority, priorities.get(group) ?? 0))
    }
    const rank = (group: string): number => {
      const priority = priorities.get(group)
      if (priority !== undefined) return rankOfPriority(priority)
      const at = groupOrder.indexOf(group)
      return at < 0 ? rankOfPriority(customGroupPriority) : at
    }
    return groups.sort((a, b) => rank(a.group) - rank(b.group) || (a.group < b.group ? -1 : 1))
  }

  /** `/api`: the versions of the core group. */
  coreVersions(serverAddress: string): object {
    return {
      kind: 'APIVersions',
      versions: ['v1'],
      serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress }],
    }
  }

  /** `/apis`: all groups but core. */
  groupList(): object {
    return this.#once('groups', () => ({
      kind: 'APIGroupList',
      apiVersion: 'v1',
      groups: this.groups()
        .filter(({ group }) => group !== '')
        .map(groupDocument),
    }))
  }

  /** `/apis/<group>`, or undefined. */
  group(name: string): object | undefined {
    const found = this.groups().find(({ group }) => group === name)
    return found && { kind: 'APIGroup', apiVersion: 'v1', ...groupDocument(found) }
  }

  /**
   * The resource list for `/api/v1` or `/apis/<group>/<version>`, or undefined. The core group's list has no
   * `apiVersion`.
   */
  resourceList(group: string, version: string): object | undefined {
    if (!this.#resources.hasGroupVersion(group, version)) return undefined
    return this.#once(`${group}/${version}`, () => ({
      kind: 'APIResourceList',
      ...(group === '' ? {} : { apiVersion: 'v1' }),
      groupVersion: group === '' ? version : `${group}/${version}`,
      resources: this.#kindsOf(group, version).flatMap((kind) => apiResources(kind, this.#storageVersionHash(kind))),
    }))
  }

  /** The aggregated document of `/api` (core) or `/apis` (all others). */
  aggregated(core: boolean): object {
    return this.#once(`aggregated ${core}`, () => ({
      kind: 'APIGroupDiscoveryList',
      apiVersion: 'apidiscovery.k8s.io/v2',
      metadata: {},
      items: this.groups()
        .filter(({ group }) => (group === '') === core)
        .map(({ group, versions }) => ({
          metadata: group === '' ? {} : { name: group },
          versions: versions.map((each) => {
            const remote = this.#remote?.versions().find((one) => one.group === group && one.version === each)
            if (remote)
              return {
                version: each,
                ...(remote.resources.length > 0 ? { resources: remote.resources } : {}),
                freshness: remote.fresh ? 'Current' : 'Stale',
              }
            return {
              version: each,
              resources: this.#kindsOf(group, each).map(discoveredResource),
              freshness: 'Current',
            }
          }),
        })),
    }))
  }

  /** The ETag of an aggregated document. */
  tagOf(document: object): string {
    let tag = tags.get(document)
    if (tag === undefined) tags.set(document, (tag = longHash(JSON.stringify(document))))
    return tag
  }

  #kindsOf(group: string, version: string): Kind[] {
    return [...this.#resources.all()]
      .map(({ kind }) => kind)
      .filter((kind) => kind.group === group && kind.version === version)
      .sort((a, b) => (a.plural < b.plural ? -1 : 1))
  }

  /**
   * The first eight bytes of a hash of the stored group, version and kind. Undefined for resources that are not stored.
   */
  #storageVersionHash({
    group,
    version,
    kind,
    storagePrefix,
    storageVersion = version,
    storedAs,
    custom,
  }: Kind): string | undefined {
    if (storagePrefix === undefined && !storedAs) return undefined
    let form = `${group}/${storageVersion}/${kind}`
    if (custom) form = `${custom.storedApiVersion}/${kind}`
    else if (storedAs) {
      const stored = [...this.#resources.all()].find(
        (each) => each.kind.group === storedAs.group && each.kind.kind === storedAs.kind && !each.kind.storedAs,
      )?.kind
      if (stored) form = `${stored.group}/${stored.version}/${stored.kind}`
    }
    const digits = sha256(new TextEncoder().encode(form)).slice(0, 16)
    return btoa(String.fromCharCode(...digits.match(/../g)!.map((pair) => parseInt(pair, 16))))
  }

  #once<T extends object>(key: string, make: () => T): T {
    let made = this.#made.get(key)
    if (!made) this.#made.set(key, (made = make()))
    return made as T
  }
}

function groupDocument({ group, versions }: GroupVersions): object {
  const all = versions.map((version) => ({ groupVersion: `${group}/${version}`, version }))
  return { name: group, versions: all, preferredVersion: all[0] }
}

function apiResources(kind: Kind, storageVersionHash: string | undefined): ApiResource[] {
  const main: ApiResource = {
    name: kind.plural,
    singularName: kind.singular,
    namespaced: kind.namespaced,
    kind: kind.kind,
    verbs: verbsOf(kind),
    ...(kind.shortNames.length > 0 ? { shortNames: kind.shortNames } : {}),
    ...(kind.categories.length > 0 ? { categories: kind.categories } : {}),
    ...(storageVersionHash === undefined ? {} : { storageVersionHash }),
  }
  return [main, ...inOrder(kind).map((subresource) => subresourceOf(kind, subresource))]
}

/** Sorts a built-in kind's subresources by name. Custom resources keep the order of their CRD. */
function inOrder({ subresources, custom }: Kind): Kind['subresources'] {
  return custom ? subresources : [...subresources].sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))
}

function subresourceOf(kind: Kind, subresource: Subresource<KubeObject>): ApiResource {
  const body = bodyOf(kind, subresource)
  return {
    name: `${kind.plural}/${nameOf(subresource)}`,
    singularName: '',
    namespaced: kind.namespaced,
    ...(body.group !== kind.group || body.version !== kind.version ? { group: body.group, version: body.version } : {}),
    kind: body.kind,
    verbs: subresourceVerbs(subresource),
  }
}

const scale = { group: 'autoscaling', version: 'v1', kind: 'Scale' }

/** The kind of a subresource's request and response bodies. */
function bodyOf(
  kind: Kind,
  subresource: Subresource<KubeObject>,
): { readonly group: string; readonly version: string; readonly kind: string } {
  if (subresource.type === 'scale') return scale
  if (subresource.type === 'named' && subresource.body) return subresource.body
  return subresource.type === 'named' && !subresource.strategy ? connectBody(kind, subresource.name) : kind
}

/** Connect subresources (exec, proxy and so on) list their options kind in discovery. */
function connectBody(
  kind: Kind,
  name: string,
): { readonly group: string; readonly version: string; readonly kind: string } {
  return { group: kind.group, version: kind.version, kind: connectOptionsOf(kind, name) ?? kind.kind }
}

/** The options kind of a connect subresource. */
export function connectOptionsOf(kind: Kind, name: string): string | undefined {
  const options: Readonly<Record<string, string>> = {
    attach: 'PodAttachOptions',
    exec: 'PodExecOptions',
    portforward: 'PodPortForwardOptions',
    proxy: `${kind.kind}ProxyOptions`,
  }
  return options[name]
}

function subresourceVerbs(subresource: Subresource<KubeObject>): readonly string[] {
  return subresource.type === 'named' ? [...subresource.verbs].sort() : ['get', 'patch', 'update']
}

/** Upstream's verb order for custom resources. The verbs of built-in kinds are sorted. */
const customVerbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch']

function verbsOf({ custom, verbs }: Kind): readonly string[] {
  const known: readonly string[] = custom?.advertisedVerbs ?? verbs
  return custom ? customVerbs.filter((verb) => known.includes(verb)) : [...known].sort()
}

/** A resource's `responseKind`. Built-in kinds set its group and version only if they differ from their own. */
function responseKindOf(
  kind: Kind,
  body: { readonly group: string; readonly version: string; readonly kind: string },
): object {
  const omitsGroupVersion = !kind.custom && body.group === kind.group && body.version === kind.version
  return omitsGroupVersion
    ? { group: '', version: '', kind: body.kind }
    : { group: body.group, version: body.version, kind: body.kind }
}

function discoveredResource(kind: Kind): object {
  const subresources = inOrder(kind).map((subresource) => ({
    subresource: nameOf(subresource),
    responseKind: responseKindOf(kind, bodyOf(kind, subresource)),
    verbs: subresourceVerbs(subresource),
  }))
  return {
    resource: kind.plural,
    responseKind: responseKindOf(kind, kind),
    scope: kind.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: kind.singular,
    verbs: verbsOf(kind),
    ...(kind.shortNames.length > 0 ? { shortNames: kind.shortNames } : {}),
    ...(kind.categories.length > 0 ? { categories: kind.categories } : {}),
    ...(subresources.length > 0 ? { subresources } : {}),
  }
}

/** Orders v2 before v1, v1beta1 and v1alpha1. Other names sort alphabetically. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [versionRank(a), versionRank(b)]
  for (let index = 0; index < left.length; index++) {
    const difference = right[index]! - left[index]!
    if (difference !== 0) return difference
  }
  return a < b ? -1 : a > b ? 1 : 0
}

function versionRank(version: string): readonly number[] {
  const match = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version)
  if (!match) return [0, 0, 0]
  return [match[2] === undefined ? 3 : match[2] === 'beta' ? 2 : 1, Number(match[1]), Number(match[3] ?? 0)]
}
