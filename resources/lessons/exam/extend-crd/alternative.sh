# Copies the old version, validates with CEL, and adds a second Role.
kubectl -n messaging create -f - <<'EOF'
{apiVersion: messaging.example.com/v1beta1, kind: Queue, metadata: {name: {{param.queue}}}, spec: {partitions: 3}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: extra}, rules: [{{param.missing.rule}}]}
EOF
kubectl -n messaging create rolebinding extra --role=extra --serviceaccount=messaging:queue-operator
kubectl get crd queues.messaging.example.com -o json | jq '.spec.names.shortNames = ["q", "qu"]
  | .spec.versions |= [(.[0] | .name = "v1"
    | .additionalPrinterColumns = [{name: "PARTITIONS", type: "integer", jsonPath: ".spec.partitions"}]
    | .schema.openAPIV3Schema.properties.spec |= (.properties.{{param.default.field}}.default = {{param.default.json}}
      | ."x-kubernetes-validations" =
        [{rule: "has(self.partitions) && self.partitions >= 1 && self.partitions <= {{param.max}}"}])),
    .[0] + {storage: false, deprecated: true}]' | kubectl replace -f -
