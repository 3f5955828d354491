/** A tree of packages, in the form of a lock file's `packages`. */
import { objectOf, satisfies, type Json, type Manifest } from './manifest.ts'

/** A dependency of the package at the location `from`. */
export interface Edge {
  readonly from: string
  readonly name: string
  readonly spec: string
  readonly dev?: boolean
  readonly optional?: boolean
  readonly peer?: boolean
}

const folder = 'node_modules/'

export const childOf = (location: string, name: string): string => `${location && `${location}/`}${folder}${name}`
export const nameAt = (location: string): string => location.slice(location.lastIndexOf(folder) + folder.length)
export const parentOf = (location: string): string => location.slice(0, Math.max(0, location.lastIndexOf(folder) - 1))
export const ancestryOf = (location: string): string[] =>
  location === '' ? [''] : [location, ...ancestryOf(parentOf(location))]
export const byName = (one: string, other: string): number => one.localeCompare(other, 'en')

export class Tree {
  /** By location, such as `node_modules/a/node_modules/b`. The project is at ''. */
  readonly packages: Map<string, Manifest>
  /** Whether the project has overrides for only a part of the tree. Any locked version of those packages is valid. */
  readonly hasNestedOverrides: boolean
  readonly #overrides = new Map<string, string>()
  readonly #withPeers: boolean
  readonly #edges = new WeakMap<Manifest, Map<string, Edge>>()

  constructor(packages: Map<string, Manifest>, overrides: unknown, withPeers: boolean) {
    this.packages = packages
    this.#withPeers = withPeers
    const { dependencies, devDependencies } = packages.get('')!
    const isFlat = ([key, spec]: [string, unknown]): boolean => typeof spec === 'string' && !key.includes('@', 1)
    const add = (json: Json, isTop: boolean): void => {
      for (const [key, value] of Object.entries(json)) {
        const spec = isTop && isFlat([key, value]) ? (value as string) : '*'
        const own = { ...dependencies, ...devDependencies }[spec.slice(1)]
        if (typeof value === 'string' || '.' in objectOf(value))
          this.#overrides.set(key.replace(/(?<=.)@.*/, ''), spec.startsWith('$') ? (own ?? '*') : spec)
        add(objectOf(value), false)
      }
    }
    add(objectOf(overrides), true)
    this.hasNestedOverrides = !Object.entries(objectOf(overrides)).every(isFlat)
  }

  /** A package's dependencies by name. */
  edgesOf(from: string): ReadonlyMap<string, Edge> {
    const manifest = this.packages.get(from)
    const known = manifest && this.#edges.get(manifest)
    if (known || !manifest) return known ?? new Map()
    const edges = new Map<string, Edge>()
    const add = (specs: Manifest['dependencies'], type: (name: string) => Partial<Edge>): void => {
      for (const [name, spec] of Object.entries(specs ?? {})) {
        const override = from === '' ? undefined : this.#overrides.get(name)
        edges.set(name, { from, name, spec: override && override !== '*' ? override : spec, ...type(name) })
      }
    }
    const isOptional = (name: string): boolean | undefined => manifest.peerDependenciesMeta?.[name]?.optional
    if (this.#withPeers) add(manifest.peerDependencies, (name) => ({ peer: true, optional: isOptional(name) }))
    add(manifest.dependencies, () => ({}))
    add(manifest.optionalDependencies, () => ({ optional: true }))
    if (from === '') add(manifest.devDependencies, () => ({ dev: true }))
    this.#edges.set(manifest, edges)
    return edges
  }

  /** The location at which Node finds a package from another. */
  find(from: string, name: string): string | undefined {
    return ancestryOf(from)
      .map((location) => childOf(location, name))
      .find((location) => this.packages.has(location))
  }

  accepts({ from, name, spec }: Edge, manifest: Manifest): boolean {
    return (from !== '' && this.#overrides.get(name) === '*') || satisfies(manifest, name, spec)
  }

  /** Whether a dependency is missing, or has a version that does not fit. */
  isUnmet(edge: Edge): boolean {
    const { bundleDependencies: bundled, inBundle } = this.packages.get(edge.from) ?? {}
    if (edge.from !== '' && (inBundle || bundled === true || (bundled && bundled.includes(edge.name)))) return false
    const found = this.find(edge.from, edge.name)
    return found === undefined ? !(edge.peer && edge.optional) : !this.accepts(edge, this.packages.get(found)!)
  }

  /** The unmet dependencies that make a lock file invalid. It may lack optional ones. */
  faults(): Edge[] {
    return [...this.reachable()]
      .flatMap((location) => [...this.edgesOf(location).values()])
      .filter((edge) => this.isUnmet(edge) && (!edge.optional || this.find(edge.from, edge.name) !== undefined))
  }

  /** The dependencies that lead to the package at a location. */
  edgesTo(location: string): Edge[] {
    const name = nameAt(location)
    return [...this.packages.keys()]
      .flatMap((from) => this.edgesOf(from).get(name) ?? [])
      .filter(({ from }) => this.find(from, name) === location)
  }

  /** The locations that the project needs, if it follows only some dependencies. */
  reachable(follows: (edge: Edge, to: string) => boolean = () => true): Set<string> {
    const found = new Set([''])
    for (const from of found)
      for (const edge of this.edgesOf(from).values()) {
        const to = this.find(from, edge.name)
        if (to !== undefined && follows(edge, to)) found.add(to)
      }
    return found
  }

  /** Removes a package with those inside it. */
  remove(location: string): void {
    for (const each of [...this.packages.keys()]) if (`${each}/`.startsWith(`${location}/`)) this.packages.delete(each)
  }

  /** Removes what nothing needs. */
  prune(): void {
    const needed = this.reachable(({ peer, optional }) => !(peer && optional))
    for (const location of [...this.packages.keys()]) if (!needed.has(location)) this.packages.delete(location)
  }
}
