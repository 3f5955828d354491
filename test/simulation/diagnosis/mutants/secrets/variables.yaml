# client -> tally (Redis) <- counter. The Secret gives variables, and its password is repeated in an argument and a variable.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    scalable: counter
    passwords: Vk3quinceBassoon58
    proof: >-
      timeout 3 redis-cli -h tally del counted checked >/dev/null && sleep 12 &&
      timeout 3 redis-cli -h tally exists counted checked | grep -qx 2
spec:
  containers:
    - name: reader
      image: redis:8
      command: [sh, -c, 'while true; do timeout 3 redis-cli -h tally get counted; sleep 10; done']
      env: [{ name: REDISCLI_AUTH, value: Vk3quinceBassoon58 }]
---
apiVersion: v1
kind: Secret
metadata: { name: tally-login }
stringData: { REDISCLI_AUTH: Vk3quinceBassoon58, SERVER: tally }
---
apiVersion: v1
kind: Service
metadata: { name: tally }
spec:
  selector: { part: store }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tally }
spec:
  selector: { matchLabels: { part: store } }
  template:
    metadata: { labels: { part: store } }
    spec:
      containers:
        - name: redis
          image: redis:8
          args: [redis-server, --requirepass, Vk3quinceBassoon58]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: counter }
spec:
  selector: { matchLabels: { part: count } }
  template:
    metadata: { labels: { part: count } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: count
          image: redis:8
          command: [sh, -c, 'while timeout 3 redis-cli -h "$SERVER" set counted 1 | grep OK; do sleep 8; done; exit 1']
          envFrom: [{ secretRef: { name: tally-login } }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: checker }
spec:
  selector: { matchLabels: { part: check } }
  template:
    metadata: { labels: { part: check } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: check
          image: redis:8
          command: [sh, -c, 'while timeout 3 redis-cli $OPTIONS set checked 1 | grep OK; do sleep 8; done; exit 1']
          env: [{ name: OPTIONS, value: -h tally -p 6379 -a Vk3quinceBassoon58 }]
