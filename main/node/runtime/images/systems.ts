/** The releases of the operating systems under the catalogue's images, and the files that differ between them. */
import data from '../../../../resources/images/systems.json' with { type: 'json' }
import type { RepositoryDeclaration } from './declaration.ts'

export interface Release {
  readonly version: string
  readonly codename?: string
  /** Ubuntu's VERSION. */
  readonly title?: string
  /** The Debian release that an Ubuntu release derives from. */
  readonly debian?: string
}

/** A line of /etc/passwd or /etc/group, possibly only in some releases. */
type AccountLine = string | { readonly line: string; readonly since?: string; readonly before?: string }

interface System {
  readonly default?: string
  readonly releases?: readonly Release[]
  readonly users: readonly AccountLine[]
  readonly groups: readonly AccountLine[]
}

const systems: Readonly<Record<string, System | undefined>> = data

/** Compares dotted numbers. Missing parts count as 0. */
export function isBefore(version: string, other: string): boolean {
  const [a, b] = [version, other].map((text) => text.split('.').map((part) => parseInt(part) || 0)) as [
    number[],
    number[],
  ]
  for (let at = 0; at < Math.max(a.length, b.length); at++)
    if ((a[at] ?? 0) !== (b[at] ?? 0)) return (a[at] ?? 0) < (b[at] ?? 0)
  return false
}

/** Finds a release by codename or number. A point release keeps its number. */
function findRelease(system: string, name: string): Release | undefined {
  const { releases = [] } = systems[system] ?? {}
  const known = releases.find(({ version, codename }) => codename === name || `${version}.`.startsWith(`${name}.`))
  if (known) return known
  if (system === 'alpine' && name === 'edge') return { version: releases.at(-1)!.version, codename: name }
  if (!/^\d{1,4}(?:\.\d+)*$/.test(name) || system === 'ubuntu') return undefined
  if (system !== 'debian') return { version: name }
  const major = releases.find(({ version }) => parseInt(version) === parseInt(name))
  return major && { ...major, version: name }
}

/** The release that a version of an image was last built on. `version` is empty if it is unknown. */
export function releaseOf(system: string, image: RepositoryDeclaration, version: string): Release | undefined {
  const steps = Object.entries(image.releases?.[image.base] ?? {}).sort(([a], [b]) => (isBefore(a, b) ? -1 : 1))
  const step = /^\d/.test(version) ? (steps.findLast(([first]) => !isBefore(version, first)) ?? steps[0]) : steps.at(-1)
  const name = step?.[1] ?? image.release?.replace('${version}', version) ?? ''
  return findRelease(system, name) ?? findRelease(system, systems[system]?.default ?? '')
}

/** The release in a tag such as `3.9-slim-buster` or `18-alpine3.17`. */
export function releaseInTag(system: string, tag: string): Release | undefined {
  for (const word of tag.split('-')) {
    const name = system === 'alpine' ? /^alpine(3\.\d+)$/.exec(word)?.[1] : /^[a-z]+$/.exec(word)?.[0]
    const release = name && findRelease(system, name === 'sid' ? 'forky' : name)
    if (release) return release
  }
  return undefined
}

/** An image's account files and release files, by path. */
export function systemFiles(
  system: string,
  release: Release | undefined,
  { users = [], groups = [], withoutUsers = [] }: RepositoryDeclaration,
): Record<string, string> {
  const own = systems[system]
  if (!own) return {}
  const version = release?.version ?? ''
  const rows = (lines: readonly AccountLine[]): string[][] =>
    lines
      .map((each) => (typeof each === 'string' ? { line: each } : each))
      .filter(({ since, before }) => !(since && isBefore(version, since)) && (!before || isBefore(version, before)))
      .map(({ line }) => line.split(':'))
      .filter(([name]) => !withoutUsers.includes(name!))
  const text = (lines: readonly (readonly string[])[]): string => lines.map((row) => `${row.join(':')}\n`).join('')
  const accounts = rows([...own.users, ...users])
  const members = (list = ''): string =>
    list
      .split(',')
      .filter((name) => !withoutUsers.includes(name))
      .join(',')
  return {
    '/etc/passwd': text(accounts),
    '/etc/group': text(rows([...own.groups, ...groups]).map((row) => [...row.slice(0, 3), members(row[3])])),
    ...(system !== 'distroless' && { '/etc/shadow': text(accounts.map(([name]) => [name!, '*:20000:0:99999:7:::'])) }),
    ...(release && releaseFiles(system, release)),
  }
}

function releaseFiles(system: string, { version, codename, title = '', debian }: Release): Record<string, string> {
  const major = parseInt(version)
  const lines = (...all: string[]): string => `${all.join('\n')}\n`
  switch (system) {
    case 'debian': {
      // Testing has no number until it is released.
      const isReleased = version.includes('.')
      const numbered = [`VERSION_ID="${major}"`, `VERSION="${major} (${codename})"`]
      return {
        '/etc/debian_version': lines(isReleased ? version : `${codename}/sid`),
        '/etc/os-release': lines(
          `PRETTY_NAME="Debian GNU/Linux ${isReleased ? `${major} (${codename})` : `${codename}/sid`}"`,
          'NAME="Debian GNU/Linux"',
          ...(isReleased ? numbered : []),
          ...(major >= 9 ? [`VERSION_CODENAME=${codename}`] : []),
          'ID=debian',
          'HOME_URL="https://www.debian.org/"',
          'SUPPORT_URL="https://www.debian.org/support"',
          'BUG_REPORT_URL="https://bugs.debian.org/"',
        ),
      }
    }
    case 'ubuntu': {
      const name = `Ubuntu ${title.split(' (')[0]}`
      return {
        '/etc/debian_version': lines(`${debian}/sid`),
        '/etc/os-release': lines(
          `PRETTY_NAME="${name}"`,
          'NAME="Ubuntu"',
          `VERSION_ID="${version}"`,
          `VERSION="${title}"`,
          ...(major >= 16 ? [`VERSION_CODENAME=${codename}`] : []),
          'ID=ubuntu',
          'ID_LIKE=debian',
          'HOME_URL="https://www.ubuntu.com/"',
          ...(major >= 16 ? [`UBUNTU_CODENAME=${codename}`] : []),
        ),
        '/etc/lsb-release': lines(
          'DISTRIB_ID=Ubuntu',
          `DISTRIB_RELEASE=${version}`,
          `DISTRIB_CODENAME=${codename}`,
          `DISTRIB_DESCRIPTION="${name}"`,
        ),
      }
    }
    case 'alpine': {
      const branch = version.split('.').slice(0, 2).join('.')
      return {
        '/etc/alpine-release': lines(version),
        '/etc/issue': lines(`Welcome to Alpine Linux ${branch}`, 'Kernel \\r on an \\m (\\l)', ''),
        '/etc/os-release': lines(
          'NAME="Alpine Linux"',
          'ID=alpine',
          `VERSION_ID=${version}`,
          `PRETTY_NAME="Alpine Linux ${codename ?? `v${branch}`}"`,
          'HOME_URL="https://alpinelinux.org/"',
          'BUG_REPORT_URL="https://gitlab.alpinelinux.org/alpine/aports/-/issues"',
        ),
      }
    }
    case 'distroless':
      return {
        '/etc/os-release': lines(
          'PRETTY_NAME="Distroless"',
          'NAME="Debian GNU/Linux"',
          'ID="debian"',
          `VERSION_ID="${version}"`,
        ),
      }
    default:
      return {}
  }
}
