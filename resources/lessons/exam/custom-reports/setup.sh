set -e
. /opt/orrery/lesson.sh
mkdir -p answers
kubectl create -f - <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: {{param.api.plural}}.{{param.api.group}}}
spec:
  group: {{param.api.group}}
  scope: Namespaced
  names: {plural: {{param.api.plural}}, kind: {{param.api.kind}}, shortNames: [rpt]}
  versions:
  - name: v1alpha1
    served: false
    storage: false
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
  - name: v1beta2
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [output]
            properties:
              owner: {type: string, description: The team that owns the report.}
              suspended: {type: boolean, default: false, description: Stops new runs.}
              output:
                type: object
                required: [format]
                properties:
                  format: {type: string, enum: [csv, pdf, html], description: The file format.}
                  {{param.api.field}}: {type: integer, minimum: 1, default: 7, description: Days to keep the output.}
              recipients:
                type: array
                items:
                  type: object
                  required: [email]
                  properties:
                    email: {type: string, description: An address to send the output to.}
EOF
kubectl wait --for=condition=Established crd/{{param.api.plural}}.{{param.api.group}}
kubectl create namespace {{param.ns}}
kubectl create namespace sales
for entry in {{param.ns}}:daily:core {{param.ns}}:quarterly:legacy sales:leads:legacy sales:legacy-deals:growth; do
  IFS=: read -r namespace name owner <<< "$entry"
  kubectl -n $namespace create -f - <<EOF
apiVersion: {{param.api.group}}/v1beta2
kind: {{param.api.kind}}
metadata: {name: $name}
spec: {owner: $owner, output: {format: html}}
EOF
done
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: runner}
spec:
  selector:
    matchLabels: {app: runner}
  template:
    metadata:
      labels: {app: runner}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: runner
        image: bitnami/kubectl
        command: [sh, -c, 'while true; do kubectl get {{param.api.plural}}; sleep 30; done']
EOF
remember crd/{{param.api.plural}}.{{param.api.group}} .metadata.generation
kubectl -n {{param.ns}} rollout status deployment/runner
