import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Marks a node that Orrery 0.4 or earlier stored. Its lab's pods may have arguments that those releases never read. */
export const lenientFlagsPath = '/var/lib/orrery/lenient-flags'

const lenientLabs = new WeakSet<object>()

export function allowLenientFlags(network: ProcessContext['stack']['network']): void {
  lenientLabs.add(network)
}

/** Whether a container goes on despite an error that earlier releases did not detect. If so, leaves a note. */
export const tolerates = (context: ProcessContext, program: string, error: string): boolean =>
  isLenient(context, `the exit of ${program} (${error})`, 'it keeps running')

/** Whether a container ignores a valid setting that earlier releases did not read. If so, leaves a note. */
export const ignores = (context: ProcessContext, setting: string): boolean =>
  isLenient(context, setting, 'it is ignored')

function isLenient(context: ProcessContext, feature: string, instead: string): boolean {
  if (context.image === '' || !lenientLabs.has(context.stack.network)) return false
  context.notSimulated(feature, `${instead} in a lab from before Orrery 0.5`, { manual: 'storage-format.md' })
  return true
}
