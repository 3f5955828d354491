import type { KubeObject } from '../../api/machinery/object.ts'
import type { CommandContext } from './command.ts'
import type { Flag } from './flags.ts'

export const changeCauseAnnotation = 'kubernetes.io/change-cause'

export const recordFlag: Flag = {
  name: 'record',
  type: 'bool',
  hidden: true,
  deprecated: '--record will be removed in the future',
  help: 'Store the command line as the change cause',
}

/** The merge patch that --record asks for; undefined without that flag. */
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

/** With --record, a copy that has the command line as its change cause. */
export function recorded<T extends KubeObject>(context: CommandContext, object: T): T {
  const patch = recordPatch(context)
  if (!patch) return object
  const annotations = { ...object.metadata?.annotations, ...patch.metadata.annotations }
  return { ...object, metadata: { ...object.metadata, annotations } }
}
