# Edit the CRD in place: deleting it would delete every Queue. Each version has its own schema and columns.
kubectl patch crd queues.messaging.example.com --type=json -p '
- {op: add, path: /spec/names/shortNames, value: [qu]}
- {op: replace, path: /spec/versions/0/storage, value: false}
- {op: add, path: /spec/versions/0/deprecated, value: true}
- op: add
  path: /spec/versions/-
  value:
    name: v1
    served: true
    storage: true
    additionalPrinterColumns: [{name: Partitions, type: integer, jsonPath: .spec.partitions}]
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [partitions]
            properties:
              partitions: {type: integer, minimum: 1, maximum: {{param.max}}}
              retentionHours: {type: integer}
              durable: {type: boolean}
- op: add
  path: /spec/versions/1/schema/openAPIV3Schema/properties/spec/properties/{{param.default.field}}/default
  value: {{param.default.json}}'
{{#hard}}
sleep 2
kubectl -n messaging create -f - <<'EOF'
apiVersion: messaging.example.com/v1
kind: Queue
metadata: {name: {{param.queue}}}
spec: {partitions: 3}
EOF
# The operator's log says that it may not {{param.missing.text}}.
kubectl -n messaging patch role queue-operator --type=json -p '
- {op: add, path: /rules/-, value: {{param.missing.rule}}}'
{{/hard}}
