import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../main/text/build-command.ts'

/** The systemd services that have no dashboard, by process name. A kubelet has none until its node is set up. */
const services = new Map([
  ['cri-dockerd', { unit: 'cri-docker', description: 'Forwards the kubelet’s CRI calls to dockerd.' }],
  [
    'kube-network-policies',
    { unit: 'kube-network-policies', description: 'Enforces NetworkPolicies for this node’s pods.' },
  ],
  ['kubelet', { unit: 'kubelet', description: 'Runs this node’s pods, once kubeadm has configured it.' }],
])

export const processDescription = (name: string): string | undefined => services.get(name)?.description

/** The command that prints the log of a process without a dashboard, if it is a service or runs in one of the node's pods. */
export function processLogCommand(name: string, machine: string, pods: readonly ApiObject[]): string | undefined {
  const unit = services.get(name)?.unit
  if (unit) return buildCommand('journalctl', [], { '-u': unit, '-f': true }, { node: machine })
  // A process in a pod is named after its program and host name.
  const program = name.replace(`-${machine}`, '')
  const pod =
    pods.find(({ metadata }) => name.endsWith(`-${metadata.name}`)) ??
    pods.find(({ metadata }) => metadata.name.startsWith(`${program}-`))
  return pod && buildCommand('kubectl logs', [pod.metadata.name], { '-n': pod.metadata.namespace })
}
