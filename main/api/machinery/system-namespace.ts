/** Whether a namespace, by convention, holds the cluster's own pods. Also takes a `namespace/name` key. */
export function isSystemNamespace(namespace: string): boolean {
  return /^(kube-[^/]*|[^/]*-system|local-path-storage)(\/|$)/.test(namespace)
}
