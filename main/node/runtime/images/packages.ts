import data from '../../../../resources/images/packages.json' with { type: 'json' }
import { FileInode } from '../files/inode.ts'
import type { ProgramDeclaration } from './declaration.ts'

/** A Debian package. For most, only the programs that it installs are simulated. */
export interface DebianPackage {
  readonly version: string
  /** The download size. */
  readonly sizeKiB: number
  readonly needs?: readonly string[]
  /** For a package that is not Debian's own: a part of its repository's URL. */
  readonly repository?: string
  /** Path → program. */
  readonly programs?: Readonly<Record<string, string | ProgramDeclaration>>
}

export const debianPackages: ReadonlyMap<string, DebianPackage> = new Map(
  Object.entries(data as Readonly<Record<string, DebianPackage>>),
)

/** The packages and their dependencies, dependencies first. Returns `{ unknown }` for an unknown package. */
export function withDependencies(names: readonly string[]): readonly string[] | { readonly unknown: string } {
  const found = new Set<string>()
  const add = (name: string): string | undefined => {
    const about = debianPackages.get(name)
    if (!about) return name
    if (found.has(name)) return undefined
    for (const needed of about.needs ?? []) add(needed)
    found.add(name)
    return undefined
  }
  for (const name of names) {
    const unknown = add(name)
    if (unknown !== undefined) return { unknown }
  }
  return [...found]
}

/** A package's executables, with their paths. */
export function executablesOf(name: string): readonly (readonly [path: string, file: FileInode])[] {
  return Object.entries(debianPackages.get(name)?.programs ?? {}).map(
    ([path, declared]) =>
      [path, new FileInode('', typeof declared === 'string' ? { program: declared } : declared)] as const,
  )
}
