import type { MachineView } from '../../../preload/contract/observe.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { MachineInput } from './node-layout.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'

/** Control-plane processes in display order. */
export const componentOrder = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
]

/** The machine that hosts the provider's API. It is not a node. */
export const cloudMachine = (machines: readonly MachineView[]): MachineView | undefined =>
  machines.find(({ processes }) => processes.some(({ name }) => name === 'cloud-provider'))

/** Container runtime processes. Only the kubelet calls them. */
export const runtimes: ReadonlySet<string> = new Set(['containerd', 'crio', 'dockerd', 'cri-dockerd'])

/** Display names of processes on the map. */
export const componentTitles: Readonly<Record<string, string>> = {
  'kube-apiserver': 'API server',
  etcd: 'etcd',
  'kube-scheduler': 'Scheduler',
  'kube-controller-manager': 'Controllers',
  'cloud-controller-manager': 'Cloud controller',
  'cloud-provider': 'Cloud provider',
  kubelet: 'kubelet',
  'kube-proxy': 'kube-proxy',
  containerd: 'runtime',
  crio: 'runtime',
  dockerd: 'runtime',
}

/** The input of the map's layout: every machine of the lab, plus Nodes that have no machine. */
export function mapMachines(
  machines: readonly MachineView[],
  nodes: readonly ApiObject[],
  podsByNode: ReadonlyMap<string, readonly ApiObject[]>,
  nodesUnknown = false,
  /** The IDs of processes that should run. */
  expectedIds: readonly string[] = [],
  /** The machines with an agent that fails. */
  troubled: ReadonlySet<string> = new Set(),
): MachineInput[] {
  const known = new Set(machines.map((machine) => machine.name))
  const hasUserPods = (name: string): boolean => podsByNode.get(name)?.some((pod) => !isSystem(pod)) ?? false
  const cloud = cloudMachine(machines)
  const labels = new Map(nodes.map(({ metadata }) => [metadata.name, metadata.labels]))
  const inputs = machines
    .filter((machine) => machine !== cloud)
    .map(({ name, processes }): MachineInput => {
      const running = new Set(processes.map((process) => process.name))
      const controlPlane =
        componentOrder.some((each) => running.has(each)) ||
        labels.get(name)?.['node-role.kubernetes.io/control-plane'] !== undefined
      // A stopped component keeps its place, and is drawn as down.
      const expected = (component: string): boolean =>
        component.startsWith('kube-') ||
        expectedIds.includes(`${component}@${name}`) ||
        (podsByNode.get(name) ?? []).some((pod) => pod.metadata.name === `${component}-${name}`)
      return {
        name,
        components: controlPlane ? componentOrder.filter((each) => running.has(each) || expected(each)) : [],
        agents: ['kubelet', 'kube-proxy', [...runtimes].find((each) => running.has(each)) ?? 'containerd'],
        ...(controlPlane && { isNotable: troubled.has(name) || hasUserPods(name) }),
      }
    })
  // A user who may not list nodes still sees their names in pods.
  const names = nodesUnknown ? [...podsByNode.keys()].filter(Boolean).sort() : labels.keys()
  for (const name of names) if (!known.has(name)) inputs.push({ name, components: [], agents: [] })
  return inputs
}
