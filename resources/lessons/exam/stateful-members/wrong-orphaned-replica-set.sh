# Leaves the Deployment's ReplicaSet running, and selects around its pods.
kubectl -n {{param.ns}} delete deployment tally --cascade=orphan
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: {{param.peers}}}
spec:
  clusterIP: None
{{#hard}}
  publishNotReadyAddresses: true
{{/hard}}
  selector: {app: tally-member}
  ports: [{port: 8000}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tally}
spec:
  serviceName: {{param.peers}}
  replicas: 3
{{#hard}}
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 2}
{{/hard}}
  selector:
    matchLabels: {app: tally-member}
  template:
    metadata:
      labels: {app: tally-member}
    spec:
      containers:
      - name: tally
        image: busybox
        command: [sh, -c, 'hostname > /tmp/index.html; exec httpd -f -p 8000 -h /tmp']
        ports:
        - {name: http, containerPort: 8000}
        env:
        - name: MEMBER
          valueFrom:
            fieldRef: {fieldPath: "{{param.identity.field}}"}
---
apiVersion: v1
kind: Service
metadata: {name: tally-writer}
spec:
  selector: {statefulset.kubernetes.io/pod-name: tally-{{param.leader}}}
  ports: [{port: 80, targetPort: 8000}]
EOF
