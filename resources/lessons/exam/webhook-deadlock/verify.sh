. /opt/orrery/lesson.sh
# try NAMESPACE LABEL
try() { kubectl -n $1 run trial --image=nginx -l $2 --dry-run=server --request-timeout=5s 2>&1; }
unwanted=webhook-e2e-test=webhook-disallow
exempts() {
  field validatingwebhookconfiguration/gatekeeper .webhooks | grep . && try policy $unwanted && try kube-system $unwanted
}
enforces() {
  equals Fail validatingwebhookconfiguration/gatekeeper '.webhooks[*].failurePolicy' &&
    for namespace in default kube-public {{param.ns}}; do
      try $namespace app=trial && prints 'denied the request' try $namespace $unwanted || return
    done
}
{{#hard}}
cleared() {
  satisfies namespaces,apiservices 'all(.items[].metadata.name; . != "metering" and . != "v1alpha1.usage.example.com")' &&
    not happened ' (patch|update) namespaces(/finalize)? metering'
}
{{/hard}}
check 'The pod of gatekeeper is ready' rolled_out deployment/gatekeeper 1 -n policy
check 'policy and kube-system are exempt' exempts
check 'Elsewhere it rejects the label, admits other pods, and fails closed' enforces
check 'seats has 2 ready replicas' rolled_out deployment/seats 2 -n {{param.ns}}
{{#hard}}
check 'metering is gone, with what held it up' cleared
{{/hard}}
