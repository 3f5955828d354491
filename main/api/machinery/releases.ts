import { memoize } from './memoize.ts'

/** The simulated minor releases of Kubernetes, oldest first. */
export const releases = ['1.35', '1.36', '1.37'] as const
export type Release = (typeof releases)[number]

export const defaultRelease: Release = '1.36'

interface ReleaseVersions {
  /** The version that a new lab of this release runs. */
  readonly initial: string
  readonly latestPatch: number
}

const versions: Readonly<Record<Release, ReleaseVersions>> = {
  '1.35': { initial: 'v1.35.6', latestPatch: 7 },
  '1.36': { initial: 'v1.36.2', latestPatch: 3 },
  '1.37': { initial: 'v1.37.0', latestPatch: 0 },
}

/** The version that a new lab of this release runs, such as `v1.36.2`. */
export const initialVersion = (release: Release): string => versions[release].initial

/** The versions of a release that nodes can install, newest first. They behave alike. */
export function patchVersions(release: Release): string[] {
  const { latestPatch } = versions[release]
  return Array.from({ length: latestPatch + 1 }, (_, index) => `v${release}.${latestPatch - index}`)
}

export const isRelease = (text: string): text is Release => releases.some((release) => release === text)

export interface Version {
  readonly major: number
  readonly minor: number
  readonly patch: number
}

/** Parses `v1.36.2`, `1.36.2-1.1`, `v1.37.0-rc.1` or `1.36`. What follows the patch number is ignored. */
export function parseVersion(text: string): Version | undefined {
  const match = /^v?(\d{1,9})\.(\d{1,9})(?:\.(\d{1,9})(?:[-+].*)?)?$/.exec(text)
  return match ? { major: Number(match[1]), minor: Number(match[2]), patch: Number(match[3] ?? 0) } : undefined
}

const unparsed: Version = { major: 0, minor: 0, patch: 0 }

/** Negative if `one` is older, positive if it is newer. Text that is not a version is older than any version. */
export function compareVersions(one: string, other: string): number {
  const [a, b] = [parseVersion(one) ?? unparsed, parseVersion(other) ?? unparsed]
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch
}

/** How many minor releases `one` is ahead of `other`. */
export const minorSkew = (one: string, other: string): number =>
  (parseVersion(one) ?? unparsed).minor - (parseVersion(other) ?? unparsed).minor

/** The release of a version, or undefined if it is not simulated. */
export function releaseOf(version: string): Release | undefined {
  const parsed = parseVersion(version)
  const release = parsed ? `${parsed.major}.${parsed.minor}` : ''
  return isRelease(release) ? release : undefined
}

/** The simulated release that behaves most like a version. */
export const nearestRelease: (version: string) => Release = memoize((version): Release => {
  if (!parseVersion(version)) return defaultRelease
  return releases.findLast((release) => compareVersions(release, version) <= 0) ?? releases[0]
}, 100)

/** The releases that have a kind, field, flag or behaviour. Both ends are inclusive, and a missing end is open. */
export interface Lifetime {
  readonly since?: Release
  readonly until?: Release
}

export function existsIn({ since, until }: Lifetime, release: Release): boolean {
  const index = releases.indexOf(release)
  return (!since || releases.indexOf(since) <= index) && (!until || index <= releases.indexOf(until))
}
