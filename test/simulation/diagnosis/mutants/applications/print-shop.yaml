# client -> a queue in spool-db (Redis, with a Secret and a claim) <- print-worker. A CronJob renews the shop's licence.
apiVersion: v1
kind: Pod
metadata:
  name: client
  labels: { part: counter }
  annotations:
    scalable: print-worker
    proof: >-
      timeout 3 redis-cli -h spool-front -p 7000 del printed >/dev/null && sleep 12 &&
      timeout 3 redis-cli -h spool-front -p 7000 exists printed licence | grep -qx 2
spec:
  containers:
    - name: order
      image: redis:8
      command: [sh, -c, 'while true; do timeout 3 redis-cli -h spool-front -p 7000 rpush orders poster; sleep 10; done']
      env: [{ name: REDISCLI_AUTH, value: magenta-toner }]
---
apiVersion: v1
kind: Secret
metadata: { name: spool-login }
stringData: { passphrase: magenta-toner }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: spool-tuning }
data:
  redis.conf: |
    port 6380
    dir /var/spool/queue
    appendonly yes
---
apiVersion: v1
kind: ConfigMap
metadata: { name: spool-address }
data: { SPOOL_HOST: spool-db-0.spool-peers, SPOOL_PORT: '6380' }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: spool-disk }
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: standard
  resources: { requests: { storage: 200Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: spool-peers }
spec:
  clusterIP: None
  selector: { part: storage }
  ports: [{ name: resp, port: 6380 }]
---
apiVersion: v1
kind: Service
metadata: { name: spool-front }
spec:
  selector: { part: storage }
  ports: [{ port: 7000, targetPort: resp }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: spool-db }
spec:
  serviceName: spool-peers
  selector: { matchLabels: { part: storage } }
  template:
    metadata: { labels: { part: storage } }
    spec:
      containers:
        - name: redis
          image: redis:8
          args: [redis-server, /etc/redis/redis.conf, --requirepass, $(PASSPHRASE)]
          env: [{ name: PASSPHRASE, valueFrom: { secretKeyRef: { name: spool-login, key: passphrase } } }]
          ports: [{ name: resp, containerPort: 6380 }]
          readinessProbe: { tcpSocket: { port: resp } }
          resources: { limits: { memory: 128Mi } }
          volumeMounts: [{ name: queue, mountPath: /var/spool/queue }, { name: tuning, mountPath: /etc/redis }]
      volumes:
        - { name: queue, persistentVolumeClaim: { claimName: spool-disk } }
        - { name: tuning, configMap: { name: spool-tuning } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: print-worker }
spec:
  replicas: 1
  selector: { matchLabels: { part: press } }
  template:
    metadata: { labels: { part: press } }
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
        - name: await-spool
          image: busybox:1.37
          command: [sh, -c, 'until nc -z -w 2 "$SPOOL_HOST" "$SPOOL_PORT"; do sleep 5; done']
          envFrom: [{ configMapRef: { name: spool-address } }]
      containers:
        - name: print
          image: redis:8
          command:
            - sh
            - -c
            - while true; do timeout 3 redis-cli -h "$SPOOL_HOST" -p "$SPOOL_PORT" incr printed; sleep 8; done
          envFrom: [{ configMapRef: { name: spool-address } }]
          env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: spool-login, key: passphrase } } }]
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: licence-renewal }
spec:
  schedule: '* * * * *'
  suspend: false
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: renew
              image: redis:8
              command: [sh, -c, 'timeout 3 redis-cli -h "$SERVER" -p "$PORT" set licence valid ex 80 | grep OK']
              env:
                - { name: SERVER, valueFrom: { configMapKeyRef: { name: spool-address, key: SPOOL_HOST } } }
                - { name: PORT, value: '6380' }
                - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: spool-login, key: passphrase } } }
