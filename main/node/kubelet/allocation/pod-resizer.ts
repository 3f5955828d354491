import type { Container, Pod } from '../../../api/generated/types.ts'
import type { ContainerToKill, PodActions } from '../kuberuntime/pod-actions.ts'
import {
  actualResources,
  isCgroupOutdated,
  resizable,
  resizeRestarts,
  runtimeResources,
  sameResources,
} from './pod-resize.ts'
import { podResources } from '../managers/pod-cgroup.ts'
import { activeSandbox, newestContainer, type PodRuntime } from '../pleg/pod-runtime.ts'
import type { PodDependencies } from '../pod-workers/pod-dependencies.ts'

export interface ResizeActions {
  readonly update: readonly { readonly container: Container; readonly id: string }[]
  readonly kill: readonly ContainerToKill[]
}

/**
 * Finds running containers whose resources differ from the allocation and that have no other pending action. Each is
 * updated in place, or restarted if its resize policy requires it.
 */
export function resizeActions(pod: Pod, runtime: PodRuntime, actions: PodActions): ResizeActions {
  const update: { container: Container; id: string }[] = []
  const kill: ContainerToKill[] = []
  if (actions.killPod || actions.createSandbox) return { update, kill }
  for (const container of resizable(pod)) {
    const status = newestContainer(runtime, container.name)
    if (status?.state !== 'running' || actions.containersToKill.some((each) => each.id === status.id)) continue
    const wanted = runtimeResources(pod, container)
    const actual = actualResources(status)
    if (sameResources(actual, wanted)) continue
    if (resizeRestarts(container, actual, wanted))
      kill.push({
        id: status.id,
        name: container.name,
        container,
        message: `Container ${container.name} resize requires restart`,
      })
    else update.push({ container, id: status.id })
  }
  return { update, kill }
}

/**
 * Applies the allocated resources to the pod's cgroup and to running containers. Changes nothing, and throws, if a
 * memory limit would fall below current usage.
 */
export async function applyResize(
  pod: Pod,
  updates: ResizeActions['update'],
  runtime: PodRuntime,
  dependencies: PodDependencies,
): Promise<void> {
  const sandbox = activeSandbox(runtime)
  const updatesCgroup = isCgroupOutdated(pod, runtime)
  if (!sandbox || (!updatesCgroup && updates.length === 0)) return
  const problems = memoryProblems(pod, updates, runtime, dependencies)
  if (problems.length > 0)
    throw new Error(`cannot decrease memory limits: ${problems.length > 1 ? `[${problems.join(', ')}]` : problems[0]}`)
  try {
    if (updatesCgroup) await dependencies.runtime.updatePodSandboxResources(sandbox.id, podResources(pod))
    for (const { container, id } of updates)
      await dependencies.runtime.updateContainerResources(id, runtimeResources(pod, container))
  } finally {
    dependencies.cache.invalidate(runtime.uid, sandbox.id)
  }
}

function memoryProblems(
  pod: Pod,
  updates: ResizeActions['update'],
  runtime: PodRuntime,
  dependencies: PodDependencies,
): string[] {
  const running = dependencies.runtime.footprint().containers.filter(({ podUid }) => podUid === runtime.uid)
  const problem = (what: string, before: number, limit: number, used: number): string[] =>
    limit > 0 && (before === 0 || limit < before) && used >= limit
      ? [`attempting to set ${what} memory limit (${limit}) below current usage (${used})`]
      : []
  return [
    ...problem(
      'pod',
      activeSandbox(runtime)?.config.resources?.memoryLimitBytes ?? 0,
      podResources(pod).memoryLimitBytes,
      running.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
    ),
    ...updates.flatMap(({ container, id }) =>
      problem(
        `container ${JSON.stringify(container.name)}`,
        actualResources(newestContainer(runtime, container.name)!).memoryLimitBytes,
        runtimeResources(pod, container).memoryLimitBytes,
        running.find((each) => each.id === id)?.memoryBytes ?? 0,
      ),
    ),
  ]
}
