# Lists the products. It asks the cache first, and the database if the cache has no answer.
apiVersion: apps/v1
kind: Deployment
metadata: { name: catalogue, namespace: shop }
spec:
  replicas: 2
  selector:
    matchLabels: { app: catalogue }
  # An old pod stops only when a new one is ready, so a version that cannot start harms no visitor.
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app: catalogue }
    spec:
      serviceAccountName: shop
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      # Spreads each version's pods over the zones that work.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: catalogue } }
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: catalogue
          image: localhost:5000/shop/catalogue:v1
          ports: [{ name: http, containerPort: 8080 }]
          env:
            - { name: CACHE_HOST, value: cache }
            - { name: DATABASE_HOST, value: database }
            - { name: DATABASE_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }
          resources:
            requests: { cpu: 10m, memory: 64Mi }
            limits: { memory: 128Mi }
          startupProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 1, failureThreshold: 30 }
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 15 }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 30 }
          # Keeps serving until every node has stopped sending requests to this pod.
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: catalogue, namespace: shop }
spec:
  selector: { app: catalogue }
  ports: [{ name: http, port: 80, targetPort: http }]
---
# A drain may evict only one of these pods at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: catalogue, namespace: shop }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: catalogue }
