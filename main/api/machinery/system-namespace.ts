/** Whether a namespace holds the cluster's own pods. Also takes a `namespace/name` key. */
export function isSystemNamespace(namespace: string): boolean {
  return /^(kube-system|kube-public|kube-node-lease|local-path-storage)(\/|$)/.test(namespace)
}
