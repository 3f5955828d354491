set -e
kubectl create namespace {{param.ns}}
mkdir -p answers
# definition KIND PLURAL SERVED
definition() {
  kubectl create -f - <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: $2.port.example}
spec:
  group: port.example
  scope: Namespaced
  names: {kind: $1, plural: $2}
  versions:
  - name: v1beta1
    served: $3
    storage: false
    deprecated: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, properties: {slots: {type: integer}}}
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              capacity: {type: integer, description: How many vessels fit. Replaces slots.}
EOF
}
definition Berth berths true
{{#hard}}
definition Dock docks false
definition Mooring moorings true
{{/hard}}
cat > relay.yaml <<'EOF'
apiVersion: v1
kind: Service
metadata:
  name: mainframe
spec:
  ports:
  - {name: ledger, port: 7000}
---
apiVersion: v1
kind: Endpoints
metadata:
  name: mainframe
subsets:
- addresses:
  - ip: {{param.address}}
  ports:
  - {name: ledger, port: 7010}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: relay
spec:
  selector:
    matchLabels: {app: relay}
  template:
    metadata:
      labels: {app: relay}
      annotations:
        seccomp.security.alpha.kubernetes.io/pod: runtime/default
    spec:
{{#hard}}
      topologySpreadConstraints:
      - topologyKey: failure-domain.beta.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: relay}
{{/hard}}
      containers:
      - {name: relay, image: nginx}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: manifest
spec:
  schedule: CRON_TZ={{param.zone}} 15 6 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: manifest, image: busybox, command: [echo, sent]}
---
apiVersion: port.example/v1beta1
kind: Berth
metadata:
  name: north
spec:
  slots: {{param.size}}
EOF
