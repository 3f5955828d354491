# Three writers find tally (Redis) through DNS settings of their own, and stay ready when they cannot.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    mutable: dnsConfig|dnsPolicy|hostAliases|externalName
    setup: |
      kubectl create namespace own-namespace-shared
      kubectl -n own-namespace-shared create service externalname archive --external-name tally.own-namespace.svc.cluster.local
    proof: >-
      redis-cli -h tally del own searched aliased >/dev/null && sleep 12 && redis-cli -h tally exists own searched aliased | grep -qx 3
spec:
  containers:
    - name: reader
      image: redis:8
      command: [sh, -c, 'while sleep 10; do timeout 3 redis-cli -h tally ping; done']
---
apiVersion: v1
kind: Service
metadata: { name: tally }
spec:
  selector: { app: store }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: main
          image: redis:8
---
apiVersion: v1
kind: Service
metadata: { name: ledger }
spec: { type: ExternalName, externalName: tally.own-namespace.svc.cluster.local }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: own-resolver }
spec:
  selector: { matchLabels: { app: own-resolver } }
  template:
    metadata: { labels: { app: own-resolver } }
    spec:
      terminationGracePeriodSeconds: 2
      dnsPolicy: None
      dnsConfig: { nameservers: [10.96.0.10], searches: [own-namespace.svc.cluster.local] }
      containers:
        - name: main
          image: redis:8
          command: [sh, -c, 'while true; do redis-cli -h ledger set own 1; sleep 8; done']
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: searcher }
spec:
  selector: { matchLabels: { app: searcher } }
  template:
    metadata: { labels: { app: searcher } }
    spec:
      terminationGracePeriodSeconds: 2
      dnsConfig: { searches: [own-namespace-shared.svc.cluster.local] }
      containers:
        - name: main
          image: redis:8
          command: [sh, -c, 'while true; do redis-cli -h archive set searched 1; sleep 8; done']
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: aliased }
spec:
  selector: { matchLabels: { app: aliased } }
  template:
    metadata: { labels: { app: aliased } }
    spec:
      terminationGracePeriodSeconds: 2
      hostAliases: [{ ip: 10.96.0.1, hostnames: [control.internal] }]
      containers:
        - name: main
          image: redis:8-alpine
          command:
            [
              sh,
              -c,
              'while true; do nc -z -w 2 control.internal 443 && redis-cli -h tally set aliased 1; sleep 8; done',
            ]
