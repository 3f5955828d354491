# client -> vault (Redis) <- courier. The password is in a Secret's file, and is repeated in a ConfigMap's.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    scalable: courier
    passwords: Hx9medlarPiccolo27
    proof: >-
      timeout 3 redis-cli -h vault -p 6390 del delivered >/dev/null && sleep 12 &&
      timeout 3 redis-cli -h vault -p 6390 exists delivered | grep -qx 1
spec:
  containers:
    - name: sender
      image: redis:8
      command: [sh, -c, 'while true; do timeout 3 redis-cli -h vault -p 6390 get delivered; sleep 10; done']
      env: [{ name: REDISCLI_AUTH, value: Hx9medlarPiccolo27 }]
---
apiVersion: v1
kind: Secret
metadata: { name: route }
stringData:
  route.env: |
    SERVER=vault
    PORT=6390
    PASSWORD=Hx9medlarPiccolo27
---
apiVersion: v1
kind: ConfigMap
metadata: { name: vault-settings }
data:
  redis.conf: |
    port 6390
    requirepass Hx9medlarPiccolo27
    appendonly no
---
apiVersion: v1
kind: Service
metadata: { name: vault }
spec:
  selector: { part: safe }
  ports: [{ port: 6390 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: vault }
spec:
  serviceName: vault
  selector: { matchLabels: { part: safe } }
  template:
    metadata: { labels: { part: safe } }
    spec:
      containers:
        - name: redis
          image: redis:8
          args: [redis-server, /etc/redis/redis.conf]
          volumeMounts: [{ name: settings, mountPath: /etc/redis }]
      volumes: [{ name: settings, configMap: { name: vault-settings } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: courier }
spec:
  selector: { matchLabels: { part: van } }
  template:
    metadata: { labels: { part: van } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: deliver
          image: redis:8
          command:
            - sh
            - -c
            - . /etc/route/route.env; while timeout 3 redis-cli -h "$SERVER" -p "$PORT" -a "$PASSWORD" set delivered 1 | grep OK; do sleep 8; done; exit 1
          volumeMounts: [{ name: route, mountPath: /etc/route }]
      volumes: [{ name: route, secret: { secretName: route } }]
