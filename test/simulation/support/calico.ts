import { apply } from './admin-shell.ts'

/** Installs Calico's CNI plugin and node agent, and waits for them. */
export const calico =
  'kubectl create clusterrolebinding calico --clusterrole=cluster-admin --serviceaccount=kube-system:default\n' +
  apply(`
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: calico, namespace: kube-system }
spec:
  selector: { matchLabels: { app: calico } }
  template:
    metadata: { labels: { app: calico } }
    spec:
      hostNetwork: true
      tolerations: [{ operator: Exists }]
      initContainers:
        - name: install
          image: quay.io/calico/cni:v3.32.1
          env:
            - { name: SLEEP, value: "false" }
            - { name: CNI_NETWORK_CONFIG, value: '{"name":"pods","plugins":[{"type":"calico","mtu":__CNI_MTU__}]}' }
          volumeMounts: [{ name: root, mountPath: /host }]
      containers:
        - name: node
          image: quay.io/calico/node:v3.32.1
          readinessProbe: { exec: { command: [calico-node, -felix-ready] } }
          volumeMounts: [{ name: state, mountPath: /var/lib/calico }]
      volumes:
        - { name: root, hostPath: { path: / } }
        - { name: state, hostPath: { path: /var/lib/calico, type: DirectoryOrCreate } }`) +
  'kubectl -n kube-system rollout status ds/calico --timeout=2m\n'
