import type { CustomResourceDefinition, Pod } from '../../../api/generated/types.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { kindsOf } from '../../../api/kinds/registry.ts'
import type { Release } from '../../../api/machinery/releases.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import type { ApiResource } from '../../../cli/common/connection/mapper.ts'
import type { Snapshot } from '../../diagnosis/snapshot.ts'
import { builtInShape, customShape, type Shape } from './shape.ts'

export interface DiscoveredResource extends ApiResource {
  /** Undefined for a custom resource. */
  readonly builtIn?: Kind
  /** Set for a custom resource. */
  readonly definition?: CustomResourceDefinition
  shape(): Shape
}

export interface MachineFacts {
  readonly name: string
  readonly address: string
  readonly isControlPlane: boolean
}

/** The cluster at the time of one hint: what it serves, its machines and its objects. Reading it sends no request. */
export class ClusterState {
  readonly snapshot: Snapshot
  readonly machines: readonly MachineFacts[]
  readonly domain: string
  readonly release: Release
  #resources: readonly DiscoveredResource[] | undefined

  constructor(snapshot: Snapshot, release: Release, machines: readonly MachineFacts[], domain: string) {
    this.snapshot = snapshot
    this.machines = machines
    this.domain = domain
    this.release = release
  }

  /** In the order of discovery. */
  get resources(): readonly DiscoveredResource[] {
    const definitions = this.snapshot.listOf('CustomResourceDefinition.apiextensions.k8s.io') ?? []
    return (this.#resources ??= [
      ...kindsOf(this.release).map((kind) => builtInResource(kind, this.release)),
      ...definitions.flatMap((each) => customResources(each as CustomResourceDefinition)),
    ])
  }

  /** Finds the resource type that kubectl would take a word for. */
  resourceNamed(word: string): DiscoveredResource | undefined {
    const [name = '', ...group] = word.toLowerCase().split('.')
    return this.resources.find(
      (resource) => namesOf(resource).includes(name) && resource.group.startsWith(group.join('.')),
    )
  }

  resourceAt({
    group,
    resource,
  }: {
    readonly group: string
    readonly resource: string
  }): DiscoveredResource | undefined {
    return this.resources.find((each) => each.group === group && each.plural === resource)
  }

  resourceOfKind(kind: string): DiscoveredResource | undefined {
    return this.resources.find((each) => each.kind === kind)
  }

  hasNamespace(name: string): boolean {
    return this.snapshot.get('Namespace', name) !== undefined
  }

  /** Finds the pods that have this name or container, or whose generated names begin with it. */
  podsCalled(name: string): Pod[] {
    return this.snapshot
      .list('Pod')
      .filter(
        ({ metadata, spec }) =>
          metadata.name === name ||
          metadata.name.startsWith(`${name}-`) ||
          spec?.containers.some((container) => container.name === name),
      )
  }
}

export function namesOf({ plural, singular, shortNames, kind }: ApiResource): string[] {
  return [plural, singular || kind.toLowerCase(), ...shortNames]
}

function builtInResource(kind: Kind, release: Release): DiscoveredResource {
  const { group, version, plural, singular, shortNames, categories, namespaced, verbs } = kind
  return {
    ...{ group, version, kind: kind.kind, plural, singular, shortNames, categories, namespaced, verbs },
    subresources: kind.subresources.map((each) => (each.type === 'named' ? each.name : each.type)),
    builtIn: kind,
    shape: () => builtInShape(mustSchemaOf(kind.schema), release),
  }
}

export function customResources(definition: CustomResourceDefinition): DiscoveredResource[] {
  const { spec } = definition
  const { kind, plural, singular = '', shortNames = [], categories = [] } = spec.names
  return spec.versions
    .filter(({ served }) => served)
    .map(({ name, subresources, schema }) => ({
      ...{ group: spec.group, version: name, kind, plural, singular, shortNames, categories },
      namespaced: spec.scope === 'Namespaced',
      verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
      subresources: Object.keys(subresources ?? {}),
      definition,
      shape: () => customShape(schema?.openAPIV3Schema),
    }))
}
