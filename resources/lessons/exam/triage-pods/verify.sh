. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# Ignores blank lines, their order, and the prefix that kubectl logs --prefix adds.
answer() { sed -E 's/^\[pod[^]]*\] //; s/^pod\///; s/ +$//; /^$/d' answers/$1 | sort; }
answers() { [ "$(answer $1)" = "$2" ]; }
# A debug container is not started again after it has ended, or after its node has restarted.
inspects() {
  satisfies pod/gateway 'any(.spec.ephemeralContainers[]?; .name == "inspector" and .targetContainerName == "auth" and
    (.image | contains("busybox"))) and
    any(.status.ephemeralContainerStatuses[]?; .name == "inspector" and .containerID)' $ns
}
repaired() {
  rolled_out deployment/mailer 1 $ns &&
    satisfies deployment/mailer '.spec.template.spec | .serviceAccountName == "mailer" and
    any(.containers[0].env[]?; .name == "SMTP_HOST" and .valueFrom.configMapKeyRef.name == "mailer")' $ns &&
    prints '^mail.internal$' kubectl exec deployment/mailer $ns -- printenv SMTP_HOST &&
    prints nginx kubectl exec deployment/mailer $ns -- curl -fs -m 1 localhost
}
same_pods() {
  local pod
  for pod in gateway importer worker-{a,b,c}; do unchanged pod/$pod .metadata.uid $ns || return 1; done
}
check 'memory.txt names the batch pod that uses the {{param.usage.word}} memory' answers memory.txt {{param.usage.pod}}
check 'lines.txt has the {{param.severity}} lines of both containers' answers lines.txt "$(cat /opt/orrery/lines.txt)"
check 'crash.txt has the last line before the crash' answers crash.txt "$(cat /opt/orrery/crash.txt)"
check 'gateway has the debug container inspector, aimed at auth' inspects
{{#hard}}
check 'mailer serves, with its ServiceAccount and SMTP_HOST' repaired
{{/hard}}
guard 'The pods were not replaced' same_pods
{{#hard}}
guard 'The ConfigMap is unchanged' unchanged configmap/mailer .data $ns
{{/hard}}
