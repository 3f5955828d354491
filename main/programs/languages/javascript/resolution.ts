/** Node's rules for finding the file that `require` or `import` names. */
import { exports as exportsOf, imports as importsOf } from 'resolve.exports'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { absolutePath, directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { isBuiltIn } from './library.ts'
import { nodeError } from './values.ts'

export type Kind = 'require' | 'import'

interface Manifest {
  readonly name: string
  readonly type?: string
  readonly main?: string
  readonly exports?: never
  readonly imports?: never
}

interface Package {
  readonly folder: string
  readonly manifest: Manifest
}

const extensions = ['.js', '.json', '.node']

function* foldersAbove(path: string): Generator<string> {
  for (let folder = path; folder !== '/';) yield (folder = directoryName(folder))
}

export class Resolver {
  readonly #files: FileSystem
  readonly #searched: readonly string[]
  readonly #packages = new Map<string, Package>()
  readonly #scopes = new Map<string, Package | undefined>()

  /** `searched` are the folders of NODE_PATH. */
  constructor(files: FileSystem, searched: readonly string[]) {
    this.#files = files
    this.#searched = searched
  }

  /** Returns a real path, or `node:NAME`. Undefined if `require` finds nothing, where `import` throws. */
  resolve(specifier: string, from: string, kind: Kind): string | undefined {
    if (isBuiltIn(specifier)) return `node:${specifier.replace(/^node:/, '')}`
    if (specifier.startsWith('node:'))
      throw nodeError(`No such built-in module: ${specifier}`, { code: 'ERR_UNKNOWN_BUILTIN_MODULE' })
    const own = specifier.startsWith('#') ? this.packageOf(from) : undefined
    if (own) return this.#mapped(own, specifier, from, kind)
    if (!/^(?:\.{0,2}\/|\.{1,2}$|file:)/.test(specifier)) return this.#inPackage(specifier, from, kind)
    const path = kind === 'import' ? decodeURIComponent(specifier.replace(/^file:\/\/|[?#].*/g, '')) : specifier
    return this.#at(absolutePath(directoryName(from), path), from, kind, /(?:^|\/)\.{0,2}$/.test(path))
  }

  /** The nearest package.json above a file. */
  packageOf(file: string): Package | undefined {
    const folder = directoryName(file)
    if (file === '/' || folder.endsWith('/node_modules')) return undefined
    if (!this.#scopes.has(folder)) this.#scopes.set(folder, this.#packageAt(folder) ?? this.packageOf(folder))
    return this.#scopes.get(folder)
  }

  #packageAt(folder: string): Package | undefined {
    const path = joinPath(folder, 'package.json')
    if (this.#packages.has(folder) || this.#kindOf(path) !== 'file') return this.#packages.get(folder)
    try {
      const found = {
        folder,
        manifest: { ...JSON.parse(this.#files.readText(path).replace(/^\uFEFF/, '')) } as Manifest,
      }
      this.#packages.set(folder, found)
      return found
    } catch (error) {
      if (!(error instanceof SyntaxError)) return undefined
      throw nodeError(`Invalid package config ${path}.`, { code: 'ERR_INVALID_PACKAGE_CONFIG' })
    }
  }

  #inPackage(specifier: string, from: string, kind: Kind): string | undefined {
    const [name = ''] = /^(?:@[^/]*\/)?[^/]*/.exec(specifier)!
    const subpath = `.${specifier.slice(name.length)}`
    const own = this.packageOf(from)
    if (own?.manifest.name === name && own.manifest.exports) return this.#mapped(own, subpath, from, kind)
    const above = [...foldersAbove(from)].map((folder) => joinPath(folder, 'node_modules'))
    for (const modules of kind === 'require' ? [...above, ...this.#searched] : above) {
      if (modules.endsWith('/node_modules/node_modules') || this.#kindOf(modules) !== 'directory') continue
      const folder = absolutePath(modules, name)
      const found = this.#packageAt(folder)
      if (found?.manifest.exports) return this.#mapped(found, subpath, from, kind)
      if (kind === 'import' && this.#kindOf(folder) !== 'directory') continue
      const file = this.#at(absolutePath(folder, subpath), from, subpath === '.' ? 'require' : kind)
      if (file) return file
    }
    if (kind === 'require') return undefined
    throw nodeError(`Cannot find package '${name}' imported from ${from}`, { code: 'ERR_MODULE_NOT_FOUND' })
  }

  /** Follows a package's `exports`, or for `#name` its `imports`. */
  #mapped({ folder, manifest }: Package, entry: string, from: string, kind: Kind): string | undefined {
    const isImport = entry.startsWith('#')
    const path = joinPath(folder, 'package.json')
    const options = { require: kind === 'require', conditions: ['module-sync'] }
    let target: string | undefined
    try {
      target = ((isImport ? importsOf : exportsOf)(manifest, entry, options) as string[] | undefined)?.[0]
    } catch {
      // It throws for an entry that the package does not have.
    }
    if (target?.startsWith('./')) return this.#at(absolutePath(folder, target), from, kind)
    if (target && isImport && !target.startsWith('#')) return this.resolve(target, path, kind)
    const suffix = kind === 'import' ? ` imported from ${from}` : ''
    if (isImport) {
      const message = `Package import specifier "${entry}" is not defined in package ${path} imported from ${from}`
      throw nodeError(message, { code: 'ERR_PACKAGE_IMPORT_NOT_DEFINED' }, TypeError)
    }
    const problem =
      entry === '.' ? 'No "exports" main defined' : `Package subpath '${entry}' is not defined by "exports"`
    throw nodeError(`${problem} in ${path}${suffix}`, { code: 'ERR_PACKAGE_PATH_NOT_EXPORTED' })
  }

  /** `import` takes only the file itself. `require` also tries extensions, `main` and an index. */
  #at(path: string, from: string, kind: Kind, isFolder = false): string | undefined {
    const first = (paths: readonly string[]): string | undefined => {
      const found = paths.find((each) => this.#kindOf(each) === 'file')
      return found && this.#files.realPath(found)
    }
    const asFile = (base: string) => first([base, ...extensions.map((extension) => base + extension)])
    const asIndex = (base: string) => first(extensions.map((extension) => joinPath(base, `index${extension}`)))
    if (kind === 'import') {
      const file = first([path])
      if (file) return file
      if (this.#kindOf(path) !== 'directory')
        throw nodeError(`Cannot find module '${path}' imported from ${from}`, { code: 'ERR_MODULE_NOT_FOUND' })
      const message = `Directory import '${path}' is not supported resolving ES modules imported from ${from}`
      throw nodeError(message, { code: 'ERR_UNSUPPORTED_DIR_IMPORT' })
    }
    const file = isFolder ? undefined : asFile(path)
    if (file) return file
    const main = this.#packageAt(path)?.manifest.main
    const entry = typeof main === 'string' && main !== '' ? absolutePath(path, main) : undefined
    return (entry && (asFile(entry) ?? asIndex(entry))) ?? asIndex(path)
  }

  #kindOf(path: string): string | undefined {
    return ifReadable(() => this.#files.find(path))?.kind
  }
}
