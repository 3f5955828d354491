. /opt/orrery/lesson.sh
crd() { satisfies crd/queues.messaging.example.com "$1"; }
# accepts SPEC: prints the spec that v1 would store.
accepts() {
  kubectl -n messaging create --dry-run=server --request-timeout=3s -o 'jsonpath={.spec}' -f - <<EOF
{"apiVersion": "messaging.example.com/v1", "kind": "Queue", "metadata": {"generateName": "check-"}, "spec": $1}
EOF
}
validates() {
  accepts '{"partitions": 1, "retentionHours": 5, "durable": false}' && accepts '{"partitions": {{param.max}}}' &&
    not accepts '{"partitions": 0}' && not accepts "{\"partitions\": $(({{param.max}} + 1))}" && not accepts '{}'
}
operator=system:serviceaccount:messaging:queue-operator
can() { kubectl auth can-i --request-timeout=3s --as $operator -n messaging "$@"; }
operator_works() {
  can list queues.messaging.example.com && can create configmaps && field configmap/queue-orders .data -n messaging &&
    only_rights '(get|list|watch) queues\.messaging\.example(\.com)?|(get|create) configmaps' $operator messaging
}
check 'v1 is stored, and v1beta1 is served as deprecated' crd '.spec.versions
  | any(.[]; .name == "v1" and .served and .storage) and any(.[]; .name == "v1beta1" and .served and .deprecated)'
check 'v1 requires 1 to {{param.max}} partitions' validates
check 'v1 fills in {{param.default.field}}' prints '"{{param.default.field}}":{{param.default.json}}[,}]' \
  accepts '{"partitions": 2}'
check 'kubectl get qu shows the partitions' crd '(.spec.names.shortNames | index("qu")) and any(.spec.versions[]
  | select(.name == "v1").additionalPrinterColumns[];
    (.name | ascii_downcase) == "partitions" and .jsonPath == ".spec.partitions")'
{{#hard}}
check 'The Queue {{param.queue}} has 3 partitions' equals 3 queue/{{param.queue}} .spec.partitions -n messaging
check 'The operator works, without broad rights' operator_works
{{/hard}}
guard 'The Queue orders is intact' unchanged queue/orders '.metadata.uid} {.spec' -n messaging
{{#hard}}
guard "The operator's Deployment is unchanged" unchanged deployment/queue-operator .spec.template.spec -n messaging
{{/hard}}
