# Three writers log in to tally (Redis), each with its own Secret, and stay ready when they cannot.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    mutable: ^Secret/|\.env(From)?\[\d\](\.name)?$
    passwords: Jq7walnutOboe42
    proof: >-
      redis-cli -h tally del variable file url >/dev/null && sleep 12 && redis-cli -h tally exists variable file url | grep -qx 3
spec:
  containers:
    - name: reader
      image: redis:8
      command: [sh, -c, 'while sleep 10; do timeout 3 redis-cli -h tally ping; done']
      env: [{ name: REDISCLI_AUTH, value: Jq7walnutOboe42 }]
---
apiVersion: v1
kind: Secret
metadata: { name: server-login }
stringData: { password: Jq7walnutOboe42 }
---
apiVersion: v1
kind: Secret
metadata: { name: variable-login }
stringData: { password: Jq7walnutOboe42 }
---
apiVersion: v1
kind: Secret
metadata: { name: file-login }
stringData: { password: Jq7walnutOboe42 }
---
apiVersion: v1
kind: Secret
metadata: { name: url-login }
stringData: { URL: 'redis://default:Jq7walnutOboe42@tally' }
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
          args: [redis-server, --requirepass, $(PASSWORD)]
          env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: server-login, key: password } } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: by-variable }
spec:
  selector: { matchLabels: { app: by-variable } }
  template:
    metadata: { labels: { app: by-variable } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: main
          image: redis:8
          command: [sh, -c, 'while true; do redis-cli -h tally set variable 1; sleep 8; done']
          env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: variable-login, key: password } } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: by-file }
spec:
  selector: { matchLabels: { app: by-file } }
  template:
    metadata: { labels: { app: by-file } }
    spec:
      terminationGracePeriodSeconds: 2
      volumes: [{ name: login, secret: { secretName: file-login } }]
      containers:
        - name: main
          image: redis:8
          command: [sh, -c, 'while true; do redis-cli -h tally -a "$(cat /login/password)" set file 1; sleep 8; done']
          volumeMounts: [{ name: login, mountPath: /login }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: by-url }
spec:
  selector: { matchLabels: { app: by-url } }
  template:
    metadata: { labels: { app: by-url } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: main
          image: redis:8
          command: [sh, -c, 'while true; do redis-cli -u "$URL" set url 1; sleep 8; done']
          envFrom: [{ secretRef: { name: url-login } }]
