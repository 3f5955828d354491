. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
pod=$(kubectl get pods -l app=tracker $ns --sort-by=.metadata.creationTimestamp -o name | tail -1)
renders() {
  satisfies $pod '.spec | [.volumes[] | select(tostring | contains("\"tracker-page\"")) | .name] as $pages |
    any(.initContainers[]?; .name == "render" and .restartPolicy == null and
      (any(.volumeMounts[]?; .name | IN($pages[])) or (tostring | contains("\"tracker-page\""))))' $ns &&
    [ "$(curl -fs -m 1 "$(field $pod .status.podIP $ns)")" = "Tracker on $(field $pod .{{param.value.path}} $ns)" ]
}
# The newest line has a random number, which only a container that follows the file can know.
follows() {
  local line log
  line=$(kubectl exec $pod -c app $ns -- tail -1 /var/log/tracker/{{param.stream.file}}) && sleep 2 &&
    log=$(kubectl logs $pod -c shipper $ns) &&
    [[ $line == parcel* && $log == *"$line"* && $log != *{{param.stream.other}}* ]]
}
read_only() {
  satisfies $pod '.spec | (.containers[] | select(.name == "app") | [.volumeMounts[]? |
      select(.mountPath | startswith("/var/log")) | .name]) as $logs |
    [(.initContainers[]?, .containers[]) | select(.name == "shipper") | .volumeMounts[]? |
      select(.name | IN($logs[]))] |
    length > 0 and all(.readOnly)' $ns
}
exported() {
  equals 1 job/export .status.succeeded $ns &&
    unchanged job/export '.spec.template.spec.containers[?(@.name=="export")].command' $ns &&
    equals "$(cat /opt/orrery/proxy-command)" job/export \
    '.spec.template.spec.initContainers[?(@.name=="proxy")].command' $ns
}
check "render fills in the pod's {{param.value.text}}, and app serves the page" renders
check 'The log of shipper follows {{param.stream.file}} alone' follows
check 'shipper is a sidecar container' equals Always $pod '.spec.initContainers[?(@.name=="shipper")].restartPolicy' $ns
check 'shipper mounts the logs read-only' read_only
{{#hard}}
check 'The Job export has completed, with its proxy' exported
{{/hard}}
guard 'The command of app is unchanged' \
  unchanged deployment/tracker '.spec.template.spec.containers[?(@.name=="app")].command' $ns
