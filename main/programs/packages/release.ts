import type { FileSystem } from '../../node/runtime/files/file-system.ts'

export interface Release {
  readonly id: string
  readonly version: string
  readonly codename: string
}

export function releaseOf(files: FileSystem): Release {
  const text = files.exists('/etc/os-release') ? files.readText('/etc/os-release') : ''
  const field = (name: string): string | undefined => new RegExp(`^${name}="?([\\w.]+)`, 'm').exec(text)?.[1]
  return {
    id: field('ID') ?? 'debian',
    version: field('VERSION_ID') ?? '99',
    codename: field('VERSION_CODENAME') ?? 'bookworm',
  }
}

/** Whether the release is at least the one given for its distribution. Other distributions count as new. */
export function isAtLeast({ id, version }: Release, least: Readonly<Record<string, string>>): boolean {
  return version.localeCompare(least[id] ?? '0', 'en', { numeric: true }) >= 0
}
