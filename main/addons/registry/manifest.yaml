# As in minikube, the addon manager's label marks the workloads, their pods and the Service as the cluster's own.
apiVersion: v1
kind: Namespace
metadata:
  name: registry
  labels: { pod-security.kubernetes.io/enforce: privileged }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: registry, namespace: registry }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 128Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: registry, namespace: registry, labels: { addonmanager.kubernetes.io/mode: EnsureExists } }
spec:
  selector: { app: registry }
  ports: [{ name: http, port: 5000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: registry, namespace: registry, labels: { addonmanager.kubernetes.io/mode: EnsureExists } }
spec:
  selector: { matchLabels: { app: registry } }
  strategy: { type: Recreate }
  template:
    metadata: { labels: { app: registry, addonmanager.kubernetes.io/mode: EnsureExists } }
    spec:
      # A local volume ties the pod to its node, and workers get drained.
      tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference: { matchExpressions: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }] }
      containers:
        - name: registry
          image: registry:3.0.0
          env: [{ name: REGISTRY_STORAGE_DELETE_ENABLED, value: 'true' }]
          ports: [{ name: http, containerPort: 5000 }]
          startupProbe: { tcpSocket: { port: http }, periodSeconds: 1, failureThreshold: 30 }
          readinessProbe: { tcpSocket: { port: http } }
          volumeMounts: [{ name: images, mountPath: /var/lib/registry }]
      volumes: [{ name: images, persistentVolumeClaim: { claimName: registry } }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: registry-proxy, namespace: registry }
data:
  default.conf.template: |
    server {
      listen 127.0.0.1:${PORT};
      client_max_body_size 0;
      location / {
        proxy_pass http://${REGISTRY_SERVICE_HOST}:5000;
      }
    }
---
# Nodes do not resolve Service names, so each one gets the registry on its own loopback address.
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: registry-proxy, namespace: registry, labels: { addonmanager.kubernetes.io/mode: EnsureExists } }
spec:
  selector: { matchLabels: { app: registry-proxy } }
  template:
    metadata: { labels: { app: registry-proxy, addonmanager.kubernetes.io/mode: EnsureExists } }
    spec:
      hostNetwork: true
      tolerations: [{ operator: Exists }]
      containers:
        - name: proxy
          image: nginx:alpine
          env: [{ name: PORT, value: '5000' }]
          # Ready once the registry has answered through it. A readiness probe would call the registry for ever.
          startupProbe:
            exec: { command: [sh, -c, 'wget -qO /dev/null http://127.0.0.1:$PORT/'] }
            periodSeconds: 2
            failureThreshold: 900
          volumeMounts: [{ name: templates, mountPath: /etc/nginx/templates }]
      volumes: [{ name: templates, configMap: { name: registry-proxy } }]
