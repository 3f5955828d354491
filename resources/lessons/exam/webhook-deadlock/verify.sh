. /opt/orrery/lesson.sh
# try NAMESPACE LABEL
try() { kubectl -n $1 run trial --image=nginx -l $2 --dry-run=server --request-timeout=5s 2>&1; }
admits() { try "$@" || found "A pod with the label $2 is refused in $1"; }
unwanted=webhook-e2e-test=webhook-disallow
exempts() {
  field validatingwebhookconfiguration/gatekeeper .webhooks | grep . && admits policy $unwanted && admits kube-system $unwanted
}
enforces() {
  equals Fail validatingwebhookconfiguration/gatekeeper '.webhooks[*].failurePolicy' &&
    for namespace in default kube-public kube-node-lease {{param.ns}}; do
      admits $namespace app=trial && saying "A pod with the label is not denied in $namespace" \
        prints 'denied the request' try $namespace $unwanted || return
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
