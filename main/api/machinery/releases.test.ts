import { expect, it } from 'vitest'
import {
  compareVersions,
  existsIn,
  initialVersion,
  minorSkew,
  nearestRelease,
  patchVersions,
  releaseOf,
  releases,
} from './releases.ts'

it('starts each release at a version that nodes can install', () => {
  for (const release of releases) expect(patchVersions(release)).toContain(initialVersion(release))
  expect(patchVersions('1.36')).toEqual(['v1.36.3', 'v1.36.2', 'v1.36.1', 'v1.36.0'])
})

it('reads image tags and package versions', () => {
  expect(['v1.35.7', '1.36.2-1.1', 'v1.37.0-rc.1', '1.37', 'v1.34.9', 'latest', '1.3'].map(releaseOf)).toEqual([
    '1.35',
    '1.36',
    '1.37',
    '1.37',
    undefined,
    undefined,
    undefined,
  ])
  expect(['v1.30.1', 'v1.36.9', 'v1.40.0', 'latest'].map(nearestRelease)).toEqual(['1.35', '1.36', '1.37', '1.36'])
})

it('compares by number', () => {
  expect(compareVersions('v1.35.10', 'v1.35.9')).toBeGreaterThan(0)
  expect(compareVersions('1.36.2-1.1', 'v1.36.2')).toBe(0)
  expect(minorSkew('v1.35.7', 'v1.37.0')).toBe(-2)
})

it('includes both ends of a lifetime', () => {
  expect(releases.filter((release) => existsIn({ since: '1.36' }, release))).toEqual(['1.36', '1.37'])
  expect(releases.filter((release) => existsIn({ until: '1.36' }, release))).toEqual(['1.35', '1.36'])
})
