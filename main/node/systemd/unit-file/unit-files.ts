import { decodeTextStrictly, EncodingError } from '../../../kernel/text-file.ts'
import { FileError } from '../../file-error.ts'
import type { FileInfo, MachineFiles } from '../../machine-files.ts'
import { parseUnit, type UnitSource } from './parse.ts'
import { defaultSettings, type UnitSettings } from './settings.ts'

export const adminFolder = '/etc/systemd/system'
/** By falling precedence. */
export const unitFolders = [
  adminFolder,
  '/run/systemd/system',
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
]
/** A larger unit file counts as unreadable. */
const fileBytesMax = 262_144

export interface LoadedUnit {
  /** The unit file, then its drop-ins. */
  readonly sources: readonly UnitSource[]
  readonly settings: UnitSettings
}

export const haveSameSources = (one: readonly UnitSource[], other: readonly UnitSource[]): boolean =>
  one.length === other.length && one.every(({ path, text }, at) => path === other[at]!.path && text === other[at]!.text)

/** The nodes of a lab mostly have the same preinstalled units, which are then parsed and held once. */
const shared = new Map<string, LoadedUnit>()

export class UnreadableFile extends Error {}

/** Finds and reads a machine's unit files, and the links that enable them. */
export class UnitFiles {
  readonly #files: MachineFiles | undefined
  readonly #onEdit: (() => void) | undefined

  constructor(files?: MachineFiles, onEdit?: () => void) {
    this.#files = files
    this.#onEdit = onEdit
  }

  find(path: string, followLast = true): (FileInfo & { readonly size?: number }) | undefined {
    try {
      return this.#files?.find(path, followLast)
    } catch (error) {
      if (error instanceof FileError) return undefined
      throw error
    }
  }

  list(folder: string): string[] {
    return this.find(folder)?.kind === 'directory' ? this.#files!.list(folder).toSorted() : []
  }

  /** The entries of a subdirectory, such as `multi-user.target.wants`, in all unit folders. */
  entries(subdirectory = ''): string[] {
    return [...new Set(unitFolders.flatMap((folder) => this.list(`${folder}/${subdirectory}`)))]
  }

  /** Throws UnreadableFile. */
  readText(path: string): string {
    const file = this.find(path)
    if (file?.kind === 'device') return ''
    if (file?.kind !== 'file')
      throw new UnreadableFile(`${path}: ${file ? 'Not a regular file' : 'No such file or directory'}`)
    if ((file.size ?? 0) > fileBytesMax)
      throw new UnreadableFile(`${path}: File too large (the simulation's limit is 256 KiB)`)
    const bytes = this.#files!.read(path)
    try {
      if (bytes[0]! >= 0xfe) throw new EncodingError('systemd does not read UTF-16')
      return decodeTextStrictly(bytes, { lenientComments: true })
    } catch (error) {
      throw error instanceof EncodingError ? new UnreadableFile(`${path}: ${error.message}`) : error
    }
  }

  /** `preinstalled` stands in for a package's file, which a node gets only at its first login. */
  load(unit: string, hostname: () => string, preinstalled?: UnitSource): LoadedUnit | undefined {
    const names = unit.includes('@') ? [unit, unit.replace(/@.*/, '@')] : [unit]
    const candidates = names.flatMap((name) => unitFolders.map((folder) => `${folder}/${name}.service`))
    const path = candidates.find((each) => this.find(each))
    if (path === undefined && !preinstalled) return undefined
    const read = (each: string): UnitSource => ({ path: each, text: this.readText(each) })
    let sources: UnitSource[]
    try {
      sources = [path === undefined ? preinstalled! : read(path), ...this.#dropIns(candidates).map(read)]
    } catch (error) {
      if (!(error instanceof UnreadableFile)) throw error
      const settings = { ...defaultSettings('error'), warnings: [error.message] }
      return { sources: [{ path: path ?? preinstalled!.path, text: `# ${error.message}\n` }], settings }
    }
    if (sources[0]!.text === '') return { sources, settings: defaultSettings('masked') }
    const known = shared.get(unit)
    if (known && haveSameSources(known.sources, sources)) return known
    const loaded = { sources, settings: parseUnit(unit, sources, hostname()) }
    if (preinstalled && !sources.some(({ text }) => text.includes('%'))) shared.set(unit, loaded)
    return loaded
  }

  /** Drop-ins apply in the order of their names, and hide those of the same name in later folders. */
  #dropIns(unitPaths: readonly string[]): string[] {
    const byName = new Map<string, string>()
    for (const folder of [...unitPaths.map((path) => `${path}.d`), `${adminFolder}/service.d`])
      for (const name of this.list(folder))
        if (/^[^.].*\.conf$/.test(name) && !byName.has(name)) byName.set(name, `${folder}/${name}`)
    return [...byName.keys()].sort().map((name) => byName.get(name)!)
  }

  /** The links that enable a unit. */
  linksTo(unit: string): string[] {
    return this.list(adminFolder)
      .filter((name) => /\.(?:wants|requires)$/.test(name))
      .map((name) => `${adminFolder}/${name}/${unit}.service`)
      .filter((path) => this.find(path, false))
  }

  /** Throws FileError. */
  link(path: string, target: string): void {
    this.#files?.makeDirectory(path.slice(0, path.lastIndexOf('/')), { parents: true })
    this.#files?.symbolicLink(target, path)
    this.#onEdit?.()
  }

  unlink(path: string): void {
    this.#files?.remove(path, { recursive: true })
    this.#onEdit?.()
  }
}
