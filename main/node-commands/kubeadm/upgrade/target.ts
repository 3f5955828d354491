import { minorSkew, releaseOf } from '../../../api/machinery/releases.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { versionNotSimulated } from '../versions.ts'

/** Refuses a target that the simulation cannot reach: another release, a pre-release or an earlier minor release. */
export function checkSimulatedTarget(target: string, current: string): void {
  if (!releaseOf(target) || /[-+]/.test(target)) throw versionNotSimulated(target)
  if (minorSkew(target, current) < 0)
    throw new NotSimulatedError(
      `a downgrade from ${current} to ${target}`,
      'restore a checkpoint, or create a lab with that version',
      { manual: 'administration.md#upgrade-limits' },
    )
}
