set -e
cat > crd.yaml <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: caches.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Cache
    plural: caches
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              shards: {type: integer}
              policy: {type: string}
EOF
cat > bad.yaml <<'EOF'
apiVersion: example.com/v1alpha1
kind: Cache
metadata: {name: bad}
spec: {shards: -5}
EOF
kubectl apply -f crd.yaml
kubectl wait --for=condition=Established crd/caches.example.com
sed 's/bad/sessions/; s/-5/3/' bad.yaml | kubectl create -f -
