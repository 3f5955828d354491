import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import { nearestRelease, parseVersion, type Release } from '../../../api/machinery/releases.ts'
import type { VersionInfo } from '../../../api/generated/types.ts'

const builds: Readonly<Record<Release, { readonly buildDate: string; readonly goVersion: string }>> = {
  '1.35': { buildDate: '2026-05-14T00:00:00Z', goVersion: 'go1.25.11' },
  '1.36': { buildDate: '2026-05-14T00:00:00Z', goVersion: 'go1.26.4' },
  '1.37': { buildDate: '2026-08-26T00:00:00Z', goVersion: 'go1.26.5' },
}

/** The body of `/version` for a binary of this version. */
export function versionInfoOf(gitVersion: string): Required<VersionInfo> {
  const release = nearestRelease(gitVersion)
  const { minor } = parseVersion(gitVersion) ?? parseVersion(release)!
  return {
    major: '1',
    minor: String(minor),
    emulationMajor: '1',
    emulationMinor: String(minor),
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(minor - 1),
    gitVersion,
    gitCommit: '0000000000000000000000000000000000000000',
    gitTreeState: 'clean',
    ...builds[release],
    compiler: 'gc',
    platform: 'linux/amd64',
  }
}

export const versionInfo = versionInfoOf(kubernetesVersion)
