import type { Flag } from '../../api/machinery/flags/flag.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { CommandContext } from './command.ts'
import { metadataMap } from './metadata-maps.ts'

export const changeCauseAnnotation = 'kubernetes.io/change-cause'

export const recordFlag: Flag = {
  name: 'record',
  type: 'bool',
  hidden: true,
  deprecated: '--record will be removed in the future',
  help: 'Store the command line as the change cause',
}

/** Returns the merge patch that sets the change-cause annotation, or undefined without --record. */
export function recordPatch({
  path,
  args,
  flags,
}: CommandContext): { metadata: { annotations: Record<string, string> } } | undefined {
  if (!flags.has('record') || !flags.bool('record')) return undefined
  const typed = flags.typed.map(
    ({ flag, value }) => `--${flag.name}=${flag.name === 'token' || flag.name === 'password' ? 'CLASSIFIED' : value}`,
  )
  return { metadata: { annotations: { [changeCauseAnnotation]: [path, ...args, ...typed].join(' ') } } }
}

/** With --record, returns a copy that has the command line in its change-cause annotation. */
export function recorded<T extends KubeObject>(context: CommandContext, object: T): T {
  const patch = recordPatch(context)
  if (!patch) return object
  const annotations = { ...metadataMap(object, 'annotations'), ...patch.metadata.annotations }
  return { ...object, metadata: { ...object.metadata, annotations } }
}
