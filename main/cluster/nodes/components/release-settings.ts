import type { FlagTable } from '../../../api/machinery/command-line.ts'
import { withoutDefaultGates } from '../../../api/machinery/feature-gates/settings.ts'
import { existsIn, nearestRelease, releaseOf, type Release } from '../../../api/machinery/releases.ts'
import type { Setting } from '../../../api/machinery/settings/settings.ts'
import type { Process } from '../../../kernel/machine.ts'

/** Throws the component's error for a flag or gate that its release lacks. Leaves out gates at their defaults. */
export function settingsOfRelease(settings: readonly Setting[], release: Release, flags?: FlagTable): Setting[] {
  const unknown = settings.find(({ name }) => !existsIn(flags?.get(name.slice(2)) ?? {}, release))
  if (unknown) throw new Error(`unknown flag: ${unknown.name}`)
  return withoutDefaultGates(settings, release)
}

/** An image tag can name any release. */
export function noteOtherRelease(process: Process, component: string, version: string): void {
  if (!releaseOf(version))
    process.notSimulated(`${component} ${version}`, `it behaves as ${nearestRelease(version)}`, {
      manual: 'versions.md',
    })
}
