import type { ContainerStatus, Pod } from '../../../api/generated/types.ts'
import { attachToPod, type AttachOptions } from '../commands/attach.ts'
import { CliError, Interrupted } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'
import { watchUntil } from '../resources/watch-until.ts'
import { readLog } from './log-stream.ts'
import { labelled } from '../../common/marks/labelled.ts'

/**
 * Waits until the pod satisfies the condition, and returns it. Throws if the pod is deleted or `timeoutMs` expires (0
 * means no limit).
 */
export async function waitForPod(
  context: CommandContext,
  namespace: string,
  name: string,
  timeoutMs: number,
  condition: (pod: Pod) => boolean,
): Promise<Pod> {
  const resource = await context.factory.mapper().byKind('v1', 'Pod')
  let last: Pod | undefined
  const satisfied = await watchUntil(context, { resource, namespace, name }, timeoutMs, (object, type) => {
    if (!object) {
      if (type === 'DELETED') throw new CliError(`pods ${JSON.stringify(name)} not found`)
      return 'continue'
    }
    last = { ...(object as unknown as Pod), apiVersion: 'v1', kind: 'Pod' }
    return condition(last) ? 'done' : 'continue'
  })
  if (!satisfied || !last) throw new CliError('timed out waiting for the condition')
  return last
}

/** Whether the pod has terminated, or is running and Ready. Follows upstream's podRunningAndReady. */
export function isReadyOrTerminated({ status }: Pod): boolean {
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') return true
  return (
    status?.phase === 'Running' &&
    (status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false)
  )
}

export function isTerminated({ status }: Pod): boolean {
  return status?.phase === 'Failed' || status?.phase === 'Succeeded'
}

/** Returns the status of an init, regular or ephemeral container. */
export function containerStatus({ status }: Pod, name: string): ContainerStatus | undefined {
  return [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ].find((one) => one.name === name)
}

/** Attaches to a container, or prints its log from `sinceTime` if it has terminated or the attach fails. */
export async function attachOrShowLog(
  context: CommandContext,
  pod: Pod,
  terminated: boolean,
  options: AttachOptions,
  sinceTime?: string,
): Promise<void> {
  if (!terminated) {
    try {
      return await attachToPod(context, pod, options)
    } catch (error) {
      if (error instanceof Interrupted || (error instanceof CliError && error.exitCode > 1)) throw error
      context.streams.err(
        ...labelled(
          `warning: couldn't attach to pod/${pod.metadata.name}, falling back to streaming logs: ${(error as Error).message}\n`,
        ),
      )
    }
  }
  await showLog(context, pod, options.container, sinceTime)
}

/** Prints what a container has logged so far. The default is the pod's first. */
export async function showLog(
  context: CommandContext,
  { metadata, spec }: Pod,
  container = '',
  sinceTime?: string,
): Promise<void> {
  const query = new URLSearchParams({ container: container || spec!.containers[0]!.name })
  if (sinceTime) query.set('sinceTime', sinceTime)
  const pod = `/api/v1/namespaces/${encodeURIComponent(metadata.namespace ?? '')}/pods/${encodeURIComponent(metadata.name)}`
  await readLog(context, { path: `${pod}/log?${query.toString()}`, prefix: '' }, new Set())
}
