/** What lessons teach and use. A path teaches each before it uses it. */
export const concepts = [
  // The terminal.
  ...['terminal', 'file-paths', 'redirection', 'pipe', 'command-substitution', 'quoting', 'sh-c', 'shell-variable'],
  ...['curl', 'wget', 'editing-files', 'ssh', 'systemd'],
  // kubectl.
  ...['kubectl', 'describe', 'logs', 'exec', 'yaml', 'manifest', 'dry-run', 'edit', 'patch', 'jsonpath', 'metrics'],
  // Workloads.
  ...['pod', 'image', 'environment-variable', 'deployment', 'replicaset', 'scaling', 'rollout', 'label', 'namespace'],
  ...['statefulset', 'daemonset', 'job', 'cronjob', 'init-container', 'probe', 'autoscaler', 'disruption-budget'],
  // Configuration and storage.
  ...['configmap', 'secret', 'volume', 'annotation', 'persistent-volume', 'storage-class', 'resources', 'quota'],
  // Scheduling.
  ...['node-selector', 'taint', 'affinity', 'topology-spread', 'priority', 'drain'],
  // Networking.
  ...['service', 'node-port', 'load-balancer', 'dns', 'ingress', 'gateway', 'network-policy', 'canary', 'tls'],
  // Components.
  ...['node', 'api-server', 'static-pod', 'crictl', 'etcd', 'scheduler', 'controller', 'kubelet', 'runtime'],
  ...['kube-proxy', 'kubeadm', 'etcd-backup'],
  // Internals.
  ...['watch', 'resource-version', 'reconcile', 'binding', 'owner-reference', 'finalizer', 'leader-election', 'raft'],
  // Security.
  ...['service-account', 'rbac', 'client-certificate', 'security-context', 'pod-security', 'admission'],
  ...['encryption-at-rest', 'audit'],
  // Packaging.
  ...['image-build', 'kustomize', 'helm', 'custom-resource', 'operator'],
  // Orrery's own tools.
  ...['branch', 'rehearsal', 'hold'],
] as const

export type Concept = (typeof concepts)[number]

export interface LessonConcepts {
  readonly teaches: readonly Concept[]
  readonly uses: readonly Concept[]
}

/** One message for each concept that a lesson uses before it, an earlier lesson or `known` has taught it. */
export function untaughtUses(
  lessons: readonly (LessonConcepts & { readonly id: string })[],
  known: readonly Concept[] = [],
): string[] {
  const taught = new Set(known)
  return lessons.flatMap(({ id, teaches, uses }) => {
    for (const concept of teaches) taught.add(concept)
    return uses.filter((concept) => !taught.has(concept)).map((concept) => `${id} uses ${concept} before it is taught`)
  })
}
