/** Makes node_modules match a tree. */
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import type { Config } from './config.ts'
import { manual, notInstalled, NpmError } from './errors.ts'
import { commandsOf, manifestOf, readJson, type Manifest } from './manifest.ts'
import type { Registry } from './registry.ts'
import { packagesMax } from './resolve.ts'
import { unpack, type Unpacked } from './tarball.ts'
import { refusedCommand, toolRefusal } from './tools.ts'
import { childOf, nameAt, parentOf, type Tree } from './tree.ts'

/** It leaves room in a container's quota of files, and in an image. */
export const sizeMax = 112 * 2 ** 20
const installScripts = ['preinstall', 'install', 'postinstall']

export class NodeModules {
  readonly #config: Config
  readonly #tree: Tree
  readonly #registry: Registry
  readonly #root: string
  /** The packages that are already in place. */
  readonly #kept = new Map<string, Manifest>()
  readonly #unpacked = new Map<string, Unpacked>()

  constructor(config: Config, tree: Tree, registry: Registry, root: string) {
    this.#config = config
    this.#tree = tree
    this.#registry = registry
    this.#root = root
  }

  /** With `isClean`, no package that is already there is kept. */
  async update(isClean: boolean): Promise<{ added: number; removed: number }> {
    const { files } = this.#config.context
    const planned = this.#wanted()
    for (const location of isClean ? [] : planned) {
      const found = this.#installedAt(location)
      const isParentKept = parentOf(location) === '' || this.#kept.has(parentOf(location))
      if (found && isParentKept && found.version === this.#tree.packages.get(location)!.version)
        this.#kept.set(location, found)
    }
    const missing = planned.filter((at) => !this.#kept.has(at) && !this.#tree.packages.get(at)!.inBundle)
    if (missing.length > packagesMax) throw this.#tooLarge(`${packagesMax} packages`)
    for (const at of missing) this.#registry.addressOf(this.#nameOf(at), this.#tree.packages.get(at)!)
    if (missing.length > 0) files.makeDirectory(this.#path('node_modules'), { parents: true })
    await this.#download(missing)
    // A lock file of version 1 does not say which platforms a package is for.
    const wanted = this.#wanted()
    this.#refuseAddons()
    const removed = this.#config.isGlobal ? 0 : this.#removeOthers(new Set(wanted))
    const added = wanted.filter((location) => this.#unpacked.has(location))
    for (const location of added) await this.#write(location)
    for (const location of this.#config.isOn('bin-links', true) ? wanted : []) this.#link(location)
    this.#noteLimits(added)
    return { added: added.length, removed: isClean ? 0 : removed }
  }

  #path(location: string): string {
    return joinPath(this.#root, location)
  }

  #nameOf(location: string): string {
    return this.#tree.packages.get(location)!.name ?? nameAt(location)
  }

  #installedAt(location: string): Manifest | undefined {
    const { files } = this.#config.context
    const path = this.#path(`${location}/package.json`)
    try {
      return ifReadable(() => (files.exists(path) ? manifestOf(readJson(files, path)) : undefined))
    } catch (error) {
      if (error instanceof NpmError) return undefined
      throw error
    }
  }

  /** The locations to install, parents first. */
  #wanted(): string[] {
    const { omitted, context } = this.#config
    const platform = { os: 'linux', cpu: 'x64', libc: context.files.exists('/etc/alpine-release') ? 'musl' : 'glibc' }
    const required = this.#tree.reachable(({ optional }) => !optional)
    const found = this.#tree.reachable((edge, to) => {
      if ((['dev', 'optional', 'peer'] as const).some((type) => edge[type] && omitted.has(type))) return false
      const manifest = this.#unpacked.get(to)?.manifest ?? this.#tree.packages.get(to)!
      const label = `${nameAt(to)}@${manifest.version}`
      const field = (['os', 'cpu', 'libc'] as const).find((key) => !allows(manifest[key], platform[key]))
      const runs = this.#registry.runsOn(manifest.engines?.node)
      if (!required.has(to)) return !field && runs
      if (this.#config.isOn('force')) return true
      const wants = field && `wanted ${JSON.stringify({ [field]: manifest[field] })} (current: ${platform[field]})`
      if (wants) throw new NpmError('EBADPLATFORM', `notsup Unsupported platform for ${label}: ${wants}`)
      if (runs || !this.#config.isOn('engine-strict')) return true
      throw new NpmError('EBADENGINE', `engine Not compatible with your version of node/npm: ${label}`)
    })
    return [...found].slice(1).sort()
  }

  async #download(locations: readonly string[]): Promise<void> {
    let room = sizeMax
    const pending = [...locations]
    const work = async (): Promise<void> => {
      for (let location; (location = pending.shift()) !== undefined;) {
        const [name, manifest] = [this.#nameOf(location), this.#tree.packages.get(location)!]
        const tarball = await this.#registry.tarball(name, manifest)
        const unpacked = unpack(`${name}@${manifest.version}`, tarball, room)
        if (!unpacked) throw this.#tooLarge(`${sizeMax / 2 ** 20} MiB`, ` at ${name}`)
        room -= unpacked.size
        this.#unpacked.set(location, unpacked)
        await this.#config.context.work(unpacked.size / 100_000)
      }
    }
    await Promise.all(Array.from({ length: 6 }, work))
  }

  #tooLarge(limit: string, place = ''): Error {
    const hasDev = !this.#config.omitted.has('dev') && [...this.#tree.edgesOf('').values()].some(({ dev }) => dev)
    const advice = hasDev ? 'add --omit=dev to leave out the devDependencies' : 'use fewer or smaller packages'
    return notInstalled(`a node_modules folder of over ${limit}`, `the limit was reached${place}, so ${advice}`)
  }

  /** Removes the packages and commands that are not kept, and counts the packages that are not replaced. */
  #removeOthers(wanted: ReadonlySet<string>): number {
    const { files } = this.#config.context
    const list = (at: string): string[] => (files.isDirectory(this.#path(at)) ? files.list(this.#path(at)) : [])
    let removed = 0
    for (const parent of ['', ...this.#kept.keys()]) {
      if (this.#kept.get(parent)?.bundleDependencies) continue
      const names = list(childOf(parent, '')).flatMap((name) =>
        name.startsWith('@') ? list(childOf(parent, name)).map((inner) => `${name}/${inner}`) : name,
      )
      for (const name of names.filter((each) => each === '.bin' || !each.startsWith('.'))) {
        const location = childOf(parent, name)
        if (this.#kept.has(location)) continue
        files.remove(this.#path(location), { recursive: true })
        if (name !== '.bin' && !wanted.has(location)) removed++
      }
    }
    return removed
  }

  async #write(location: string): Promise<void> {
    const { context } = this.#config
    const { files } = context
    const folder = this.#path(location)
    if (files.find(folder, false)) files.remove(folder, { recursive: true })
    const { files: contents } = this.#unpacked.get(location)!
    for (const [name, { mode, bytes }] of contents) {
      const path = `${folder}/${name}`
      files.makeDirectory(directoryName(path), { parents: true })
      if (bytes) files.write(path, bytes, { mode })
      else
        files.place(
          path,
          refusedCommand({ feature: `the machine code of ${nameAt(location)}`, instead: 'it cannot run' }),
        )
    }
    await context.work(contents.size / 50)
  }

  #link(location: string): void {
    const { files } = this.#config.context
    const isGlobal = this.#config.isGlobal && parentOf(location) === ''
    const folder = isGlobal ? `${directoryName(this.#root)}/bin` : this.#path(childOf(parentOf(location), '.bin'))
    const manifest = this.#unpacked.get(location)?.manifest ?? this.#installedAt(location) ?? {}
    for (const [command, file] of commandsOf(manifest)) {
      const [link, target] = [`${folder}/${command}`, this.#path(`${location}/${file}`)]
      if (files.find(target)?.kind !== 'file' || files.find(link, false)) continue
      files.makeDirectory(folder, { parents: true })
      const refusal = toolRefusal(command)
      if (refusal) files.place(link, refusedCommand(refusal))
      else files.symbolicLink(`../${isGlobal ? 'lib/node_modules/' : ''}${nameAt(location)}/${file}`, link)
      if (!(files.get(target).mode & 0o100)) files.change(target, { mode: 0o755 })
    }
  }

  /** A deeper add-on gets only a note, since a package often works without it. */
  #refuseAddons(): void {
    for (const { name, dev, optional } of this.#tree.edgesOf('').values())
      if (!dev && !optional && this.#unpacked.get(childOf('', name))?.isAddon)
        throw notInstalled(`the native add-on ${name}`, 'use a package that is written only in JavaScript')
  }

  #noteLimits(added: readonly string[]): void {
    const { context } = this.#config
    const needed = this.#tree.reachable(({ dev }) => !dev)
    for (const location of added) {
      const { manifest, isAddon } = this.#unpacked.get(location)!
      const name = this.#nameOf(location)
      if (isAddon && needed.has(location))
        context.notSimulated(`the native add-on ${name}`, 'it is installed, but a program that loads it fails', {
          manual,
        })
      if (installScripts.some((event) => manifest.scripts?.[event]) && !this.#config.isOn('ignore-scripts'))
        context.notSimulated(`the install script of ${name}`, 'it is skipped', { manual })
    }
  }
}

/** Checks a field such as `os`, whose values name what is allowed, or after `!` what is not. */
function allows(field: string | readonly string[] | undefined, value: string): boolean {
  const list = [field ?? []].flat()
  if (list.includes(`!${value}`)) return false
  return list.includes(value) || list.includes('any') || list.every((each) => each.startsWith('!'))
}
