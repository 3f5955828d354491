set -e
. /opt/orrery/lesson.sh
kubectl create namespace messaging
kubectl create -f - <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: queues.messaging.example.com}
spec:
  group: messaging.example.com
  scope: Namespaced
  names: {kind: Queue, plural: queues}
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              partitions: {type: integer}
              retentionHours: {type: integer}
              durable: {type: boolean}
EOF
kubectl wait --for=condition=Established crd/queues.messaging.example.com
kubectl -n messaging create -f - <<'EOF'
apiVersion: messaging.example.com/v1beta1
kind: Queue
metadata: {name: orders}
spec: {partitions: 6, retentionHours: 72, durable: false}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: queue-operator}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: queue-operator}
rules: {{param.missing.rules}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: queue-operator}
spec:
  selector: {matchLabels: {app: queue-operator}}
  template:
    metadata: {labels: {app: queue-operator}}
    spec:
      serviceAccountName: queue-operator
      containers:
      - name: operator
        image: bitnami/kubectl
        command:
        - bash
        - -c
        - |
          while true; do
            for name in $(kubectl get queues -o 'jsonpath={.items[*].metadata.name}'); do
              kubectl get configmap queue-$name >/dev/null 2>&1 ||
                kubectl create configmap queue-$name --from-literal=queue=$name
            done
            sleep 15
          done
EOF
kubectl -n messaging create rolebinding queue-operator --role=queue-operator --serviceaccount=messaging:queue-operator
kubectl -n messaging rollout status deployment/queue-operator
remember queue/orders '.metadata.uid} {.spec' -n messaging
remember deployment/queue-operator .spec.template.spec -n messaging
