import type { Machine } from '../../../kernel/machine.ts'
import type { PodSandboxConfig } from '../../../node/cri.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import type { ManifestFolder } from './manifest-folder.ts'

export interface ComponentNode {
  readonly machine: Machine
  readonly manifests: ManifestFolder
}

/** The pod in which a process runs, or undefined outside a pod. */
function podOf({ machine }: ComponentNode, context: ProcessContext): PodSandboxConfig | undefined {
  if (context.image === '') return undefined
  const { containers, sandboxes } = runtimeState(machine)
  const own = [...containers.values()].find(({ processes }) => processes?.owns(context))
  return own && sandboxes.get(own.sandboxId)?.config
}

/** Whether the node has kubeadm's static pod of a component, and the process is in another pod. */
export function isInOtherPod(node: ComponentNode, name: string, context: ProcessContext): boolean {
  if (node.manifests.podOf(`${name}.yaml`)?.metadata.name !== name) return false
  const pod = podOf(node, context)
  // On the host network, a pod's host name is the node's name.
  return pod !== undefined && pod.name !== `${name}-${pod.hostname}`
}

/** A free process name for a further copy of a component on the machine's network. */
export function copyName(node: ComponentNode, name: string, context: ProcessContext): string {
  const first = `${name}-${podOf(node, context)?.name ?? context.pid}`
  let candidate = first
  for (let number = 2; node.machine.process(candidate); number++) candidate = `${first}-${number}`
  return candidate
}
