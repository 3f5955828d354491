/** Completes a tree as npm does: breadth-first, with each package as near to the project as it can be. */
import semver from 'semver'
import type { Config } from './config.ts'
import { notInstalled, NpmError } from './errors.ts'
import type { Manifest } from './manifest.ts'
import type { Registry } from './registry.ts'
import { ancestryOf, byName, childOf, nameAt, parentOf, type Edge, type Tree } from './tree.ts'

export const packagesMax = 1_500

export class Resolver {
  readonly #tree: Tree
  readonly #registry: Registry
  readonly #config: Config
  readonly #queue = new Set<string>()
  #placed = 0

  constructor(tree: Tree, registry: Registry, config: Config) {
    this.#tree = tree
    this.#registry = registry
    this.#config = config
  }

  async resolve(): Promise<void> {
    const depthOf = (location: string): number => ancestryOf(location).length
    for (const from of ['', ...this.#tree.faults().map((edge) => edge.from)]) this.#enqueue(from)
    while (this.#queue.size > 0) {
      const from = [...this.#queue].reduce((a, b) => ((depthOf(a) - depthOf(b) || byName(a, b)) < 0 ? a : b))
      this.#queue.delete(from)
      for (const edge of this.#unmet(from)) await this.#meet(edge)
    }
    this.#tree.prune()
  }

  #unmet(from: string): Edge[] {
    const edges = [...this.#tree.edgesOf(from).values()]
    return edges.filter((edge) => this.#tree.isUnmet(edge)).sort((a, b) => byName(a.name, b.name))
  }

  /** Also starts the downloads that the package will need. `#meet` reports their errors. */
  #enqueue(location: string): void {
    this.#queue.add(location)
    for (const { name, spec } of this.#unmet(location)) this.#registry.pick(name, spec).catch(() => {})
  }

  async #meet(edge: Edge): Promise<void> {
    const tree = this.#tree
    if (!tree.packages.has(edge.from) || !tree.isUnmet(edge)) return
    // The project's own choice of a version comes before that of a package which only has it as a peer.
    const own = edge.peer && parentOf(edge.from) === '' ? tree.edgesOf('').get(edge.name) : undefined
    if (own && own !== edge && tree.isUnmet(own)) await this.#meet(own)
    if (!tree.isUnmet(edge)) return
    const manifest = await this.#registry.pick(edge.name, edge.spec).catch((error: unknown) => {
      if (!(edge.optional && error instanceof NpmError && /^E(?:404|TARGET)$/.test(error.code ?? ''))) throw error
    })
    if (!manifest) return
    await this.#config.context.work(0.2 + tree.packages.size / 1_000)
    const parent = this.#parentFor(edge, manifest)
    if (parent === undefined) return this.#peerConflict(edge)
    if (++this.#placed > packagesMax)
      throw notInstalled(`a tree of over ${packagesMax} packages`, 'remove dependencies from package.json')
    const location = childOf(parent, edge.name)
    tree.packages.set(location, manifest)
    for (const other of [...tree.packages.keys()])
      if (other !== location && nameAt(other) === edge.name && this.#isDuplicate(other)) tree.remove(other)
    for (const dependent of tree.edgesTo(location)) if (tree.isUnmet(dependent)) this.#queue.add(dependent.from)
    this.#enqueue(location)
    for (const peer of this.#unmet(location)) if (peer.peer) await this.#meet(peer)
  }

  /** The highest package that can hold the dependency. A peer goes beside the package that names it, or higher. */
  #parentFor(edge: Edge, manifest: Manifest): string | undefined {
    const tree = this.#tree
    const top = this.#config.isGlobal && edge.from !== '' ? -1 : undefined
    let best: string | undefined
    for (const parent of ancestryOf(edge.from).slice(0, top)) {
      const own = tree.edgesOf(parent).get(edge.name)
      if (parent !== '' && own?.peer && top === undefined) continue
      const isForced = parent === edge.from
      if (!isForced && !this.#fits(parent, edge, manifest)) break
      best = parent
    }
    return best
  }

  #fits(parent: string, edge: Edge, manifest: Manifest): boolean {
    const tree = this.#tree
    const own = tree.edgesOf(parent).get(edge.name)
    if (own && !tree.accepts(own, manifest)) return false
    const current = tree.find(parent, edge.name)
    if (current === undefined) return true
    const { version = '' } = tree.packages.get(current)!
    const isNewer = !semver.valid(version, true) || semver.compare(manifest.version!, version, true) >= 0
    if (parentOf(current) === parent && !isNewer && !edge.peer) return false
    return tree
      .edgesTo(current)
      .every(
        (other) => !ancestryOf(other.from).includes(parent) || tree.isUnmet(other) || tree.accepts(other, manifest),
      )
  }

  /** Whether the package that this one hides would do as well. */
  #isDuplicate(location: string): boolean {
    const tree = this.#tree
    const manifest = tree.packages.get(location)
    const hidden = parentOf(location) && tree.find(parentOf(parentOf(location)), nameAt(location))
    if (!manifest || !hidden || manifest.inBundle) return false
    const other = tree.packages.get(hidden)!
    const isNewer = semver.satisfies(other.version ?? '', `>=${manifest.version}`, true)
    return isNewer && tree.edgesTo(location).every((edge) => tree.accepts(edge, other))
  }

  /** Only a conflict between the project's own dependencies is an error. */
  async #peerConflict({ from, name, spec }: Edge): Promise<void> {
    const tree = this.#tree
    const own = tree.edgesOf('')
    if (!own.has(name) || !own.has(nameAt(from)) || parentOf(from) !== '' || this.#config.isOn('force'))
      return this.#config.warn('ERESOLVE overriding peer dependency')
    throw new NpmError(
      'ERESOLVE',
      `ERESOLVE unable to resolve dependency tree\n\nFound: ${name}@${tree.packages.get(childOf('', name))?.version}\n\n` +
        `Could not resolve dependency:\npeer ${name}@"${spec}" from ${nameAt(from)}@${tree.packages.get(from)!.version}\n\n` +
        'Fix the upstream dependency conflict, or retry\nthis command with --force or --legacy-peer-deps',
    )
  }
}
