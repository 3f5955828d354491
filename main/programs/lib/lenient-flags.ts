import type { ProcessContext } from '../../node/runtime/processes/program.ts'

type Network = ProcessContext['stack']['network']

/** The releases of Orrery that became stricter, and the file that marks a node that was stored before each. */
export const leniencyMarkers = {
  '0.5': '/var/lib/orrery/lenient-flags',
  '0.7': '/var/lib/orrery/lenient-images',
  '0.11': '/var/lib/orrery/lenient-tags',
} as const

export type StricterRelease = keyof typeof leniencyMarkers

const lenientLabs = { '0.5': new WeakSet<Network>(), '0.7': new WeakSet<Network>(), '0.11': new WeakSet<Network>() }

export function allowLeniency(network: Network, release: StricterRelease): void {
  lenientLabs[release].add(network)
}

export const isLabFromBefore = (network: Network, release: StricterRelease): boolean =>
  lenientLabs[release].has(network)

/** Whether a container goes on despite an error that earlier releases did not detect. If so, leaves a note. */
export const tolerates = (context: ProcessContext, program: string, error: string, since?: StricterRelease): boolean =>
  isLenient(context, `the exit of ${program} (${error})`, 'it keeps running', since)

/** Whether a container ignores a valid setting that earlier releases did not read. If so, leaves a note. */
export const ignores = (context: ProcessContext, setting: string): boolean =>
  isLenient(context, setting, 'it is ignored')

/** Whether a container does `instead`, as it did before the release `since`. If so, leaves a note. */
export function isLenient(
  context: ProcessContext,
  feature: string,
  instead: string,
  since: StricterRelease = '0.5',
): boolean {
  if (context.image === '' || !isLabFromBefore(context.stack.network, since)) return false
  context.notSimulated(feature, `${instead} in a lab from before Orrery ${since}`, {
    manual: 'upgrade-orrery.md#make-an-old-lab-strict',
  })
  return true
}
