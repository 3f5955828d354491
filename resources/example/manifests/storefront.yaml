# The front end. It draws the shop's page, and passes orders on.
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront, namespace: shop }
spec:
  # There is no replicas field, because the autoscaler at the end of this file sets it.
  selector:
    matchLabels: { app: storefront }
  # An old pod stops only when a new one is ready, so a version that cannot start harms no visitor.
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app: storefront }
    spec:
      serviceAccountName: shop
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      # Spreads each version's pods over the zones that work.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: storefront } }
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: storefront
          image: localhost:5000/shop/storefront:v1
          ports: [{ name: http, containerPort: 8080 }]
          env:
            - { name: CATALOGUE_HOST, value: catalogue }
            - { name: ORDERS_HOST, value: orders }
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
metadata: { name: storefront, namespace: shop }
spec:
  selector: { app: storefront }
  ports: [{ name: http, port: 80, targetPort: http }]
---
# A drain may evict only one of these pods at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: storefront, namespace: shop }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: storefront }
---
# Adds pods when they use more than 30% of the CPU that they request, and removes them two minutes after a rush.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: storefront, namespace: shop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: storefront }
  minReplicas: 2
  maxReplicas: 5
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: 30 } }
  behavior:
    scaleDown: { stabilizationWindowSeconds: 120 }
