import { computed, type ComputedRef } from 'vue'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { groupPods } from '../../../main/explain/objects/workloads.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { assembledMachines, machinesOfRenamedNodes } from './assembled-machines.ts'
import type { MachineInput } from './node-layout.ts'
import { mapMachines } from './model.ts'

type PodGroups = ReturnType<typeof groupPods>

/** The boxes to draw. Nodes and pods are keyed by the name of their box. */
export function useMapMachines(pods: () => readonly ApiObject[]): {
  machines: ComputedRef<MachineInput[]>
  podsByNode: ComputedRef<PodGroups>
  nodeByName: ComputedRef<Map<string, ApiObject>>
  machineOf: (pod: ApiObject) => string
} {
  const cluster = useCluster()
  const components = useComponents()
  const lab = useLab()
  const renamed = computed(() => components.assembly && machinesOfRenamedNodes(cluster.nodes, lab.machines))
  const boxOf = (node: string): string => renamed.value?.get(node) ?? node
  const groups = computed<PodGroups>((previous) => groupPods(pods(), previous))
  const podsByNode = computed(() =>
    renamed.value?.size ? new Map([...groups.value].map(([node, group]) => [boxOf(node), group])) : groups.value,
  )
  const troubled = computed(() => {
    const failing = (['kubelet', 'kube-proxy', 'runtime'] as const).flatMap((agent) =>
      lab.isStarting ? [] : components.instancesOf(agent).filter(({ state }) => state !== 'running'),
    )
    return new Set(failing.map(({ machine }) => machine))
  })
  const machines = computed(() => {
    const all = mapMachines(
      lab.machines,
      cluster.nodes,
      podsByNode.value,
      cluster.nodesUnknown,
      [...components.instancesOf('etcd'), ...components.instancesOf('cloud')].map(({ processId }) => processId),
      troubled.value,
    )
    if (!components.assembly) return all
    const started = new Map(lab.machines.map(({ name }) => [name, [] as string[]]))
    for (const component of Object.keys(componentDeclarations) as ComponentName[])
      for (const { machine, processId } of components.instancesOf(component))
        started.get(machine)?.push(processId.split('@')[0]!)
    const drawn = all.filter(({ name }) => started.has(name) || boxOf(name) === name)
    return assembledMachines(drawn, components.assembly, started)
  })
  const nodeByName = computed(() => new Map(cluster.nodes.map((node) => [boxOf(node.metadata.name), node])))
  const machineOf = (pod: ApiObject): string => boxOf((pod.spec as { nodeName?: string }).nodeName ?? '')
  return { machines, podsByNode, nodeByName, machineOf }
}
