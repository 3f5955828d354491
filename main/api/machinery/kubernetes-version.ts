import { defaultRelease, initialVersion, nearestRelease, type Release } from './releases.ts'

/** The version of a lab that chooses none. A component asks for its own with `runningVersion`. */
export const kubernetesVersion = initialVersion(defaultRelease)

export const isNewerVersion = (one: string, other: string): boolean =>
  one.localeCompare(other, 'en', { numeric: true }) > 0

const runningVersions = new WeakMap<object, string>()

/** The version of the image or package that a component's process was started from. */
export const runningVersion = (process: object): string => runningVersions.get(process) ?? kubernetesVersion

/** The release that a component's process behaves as. */
export const runningRelease = (process: object): Release => nearestRelease(runningVersion(process))

export function setRunningVersion(process: object, version: string): void {
  runningVersions.set(process, version)
}
