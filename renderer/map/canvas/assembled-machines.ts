import type { Assembly } from '../../../preload/contract/component-health.ts'
import type { MachineView } from '../../../preload/contract/observe.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { MachineInput } from './node-layout.ts'
import { componentOrder, runtimes } from './model.ts'

/**
 * Adapts the map's machines to a lab whose cluster the user installs. Every component has its place from the start, so
 * that nothing moves when it joins. `started` has the processes of each real machine.
 */
export function assembledMachines(
  machines: readonly MachineInput[],
  { servers, jumpBox, byHand }: Assembly,
  started: ReadonlyMap<string, readonly string[]>,
): MachineInput[] {
  return machines.flatMap((machine) => {
    const own = started.get(machine.name)
    if (!own) return machine
    if (machine.name === jumpBox && own.length === 0) return []
    // kubeadm writes a control plane's manifests before it starts the kubelet, so a kubelet alone means a worker.
    const isPlanned = servers.includes(machine.name) && (byHand || !own.includes('kubelet'))
    const isServer = isPlanned || componentOrder.some((name) => own.includes(name))
    const components = isServer ? componentOrder.filter((name) => !name.startsWith('cloud') || own.includes(name)) : []
    const all = ['kubelet', 'kube-proxy', own.find((name) => runtimes.has(name)) ?? 'containerd']
    const agents = !isServer || all.some((name) => own.includes(name)) ? all : []
    const absent = [...components, ...agents].filter((name) => !own.includes(name))
    return {
      ...machine,
      components,
      agents,
      absent,
      isNotable: machine.isNotable === true || (byHand && agents.length > 0),
    }
  })
}

/** The machine of each Node that its kubelet registered under another name. */
export function machinesOfRenamedNodes(
  nodes: readonly ApiObject[],
  machines: readonly MachineView[],
): Map<string, string> {
  const taken = new Set(nodes.map(({ metadata }) => metadata.name))
  const free = new Map(machines.filter(({ name }) => !taken.has(name)).map(({ address, name }) => [address, name]))
  const renamed = new Map<string, string>()
  for (const { metadata, status } of nodes)
    for (const { address } of (status as { addresses?: { address: string }[] } | undefined)?.addresses ?? []) {
      if (free.has(address)) renamed.set(metadata.name, free.get(address)!)
      free.delete(address)
    }
  return renamed
}
