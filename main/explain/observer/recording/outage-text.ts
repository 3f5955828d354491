/** Without a program's only instance, and without one of several. */
const outages = new Map<string, readonly [alone: string, oneOfMany?: string]>([
  [
    'kube-apiserver',
    [
      'Without it, kubectl fails and nothing can change, but running pods carry on.',
      'The load balancer can send clients to the other API servers, but this node’s own components use only this one.',
    ],
  ],
  [
    'etcd',
    [
      'Without it, the API server can store nothing, but running pods carry on.',
      'The API server on the same node uses only this member.',
    ],
  ],
  ['kube-scheduler', ['Without it, new pods stay Pending, but running pods carry on.', '']],
  ['kube-controller-manager', ['Without it, no workload is scaled or healed, but running pods carry on.', '']],
  [
    'cloud-controller-manager',
    ['Without it, the cloud’s load balancers and routes keep working, but are not updated.', ''],
  ],
  ['kube-proxy', ['Without kube-proxy, its rules stay in the node’s kernel and keep working, but are not updated.']],
  ['kubelet', ['Without it, the containers keep running, but the node sends no heartbeats.']],
  ['containerd', ['Without it, the containers keep running, but none can be started or stopped.']],
])

/** What goes on while a component's process is out, and what does not. '' for any other program. */
export function outageText(program: string, isAlone: boolean): string {
  const [alone = '', oneOfMany = alone] = outages.get(program) ?? []
  return isAlone ? alone : oneOfMany
}
