# client -> pages, by a name that the Corefile rewrites.
apiVersion: v1
kind: Pod
metadata:
  name: client
  namespace: shop
  annotations:
    proof: sh -c "$CHECK"
    reread: kubectl -n kube-system delete pod -l k8s-app=kube-dns
spec:
  containers:
    - name: call
      image: curlimages/curl:8.11.1
      command: [sh, -c, 'while true; do sh -c "$CHECK"; sleep 8; done']
      env:
        - name: CHECK
          value: curl -fsS -m 5 -o /dev/null http://catalog.corp.internal:8080
---
apiVersion: v1
kind: Service
metadata: { name: pages-svc, namespace: shop }
spec:
  selector: { app: pages }
  ports: [{ port: 8080, targetPort: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: pages, namespace: shop }
spec:
  selector: { matchLabels: { app: pages } }
  template:
    metadata: { labels: { app: pages } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: main
          image: nginx:1.27
---
apiVersion: v1
kind: ConfigMap
metadata: { name: coredns, namespace: kube-system }
data:
  Corefile: |
    .:53 {
        health
        ready
        rewrite name catalog.corp.internal pages-svc.shop.svc.cluster.local
        kubernetes cluster.local
        reload
    }
