kubectl apply -f - <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: backups.ops.example.com}
spec:
  group: ops.example.com
  scope: Namespaced
  names: {kind: Backup, plural: backups}
  versions:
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
                keep: {type: number, minimum: 1}
EOF
kubectl wait --for=condition=Established crd/backups.ops.example.com
kubectl apply -f - <<EOF
apiVersion: ops.example.com/v1
kind: Backup
metadata: {name: nightly}
spec: {keep: 7}
EOF
