# Holds the orders. Valkey appends every write to a file on the claim, so the orders outlive the pod.
# There is one replica: while it is down, no order can be placed.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: database, namespace: shop }
spec:
  serviceName: database
  selector:
    matchLabels: { app: database }
  template:
    metadata:
      labels: { app: database }
    spec:
      serviceAccountName: shop
      nodeSelector: { topology.kubernetes.io/zone: orbit-1a }
      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: valkey
          image: valkey/valkey:8
          args: [--appendonly, 'yes', --requirepass, $(REDISCLI_AUTH)]
          ports: [{ name: valkey, containerPort: 6379 }]
          env:
            # valkey-cli reads this variable too, so it needs no password in this pod.
            - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: database, key: password } } }
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 128Mi }
          startupProbe: { tcpSocket: { port: valkey }, periodSeconds: 1, failureThreshold: 30 }
          readinessProbe: { tcpSocket: { port: valkey } }
          volumeMounts: [{ name: data, mountPath: /data }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Service
metadata: { name: database, namespace: shop }
spec:
  clusterIP: None
  selector: { app: database }
  ports: [{ name: valkey, port: 6379 }]
