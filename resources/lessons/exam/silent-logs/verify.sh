. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
pod() { pods_of $1 $ns | head -1; }
front=$(pod front 2>/dev/null) mark=m$RANDOM$RANDOM
address=$(field pod/$front .status.podIP $ns 2>/dev/null)
curl -s -m 1 -o /dev/null -H "{{param.header.name}}: id-$mark" "http://$address/page-$mark"
health=$(curl -s -m 1 -H "{{param.header.name}}: health-$mark" "http://$address/healthz?health-$mark")
sleep 1
log=$(kubectl logs $front -c nginx $ns 2>/dev/null)
logged() { grep -q "/page-$mark" <<< "$log" || found 'A request to the pod left no line in its log'; }
has_header() { logged && saying 'The line lacks its value' grep -q "id-$mark" <<< "$(grep "/page-$mark" <<< "$log")"; }
quiet_health() {
  logged && saying '/healthz does not answer as before' test "$health" = ok &&
    saying 'A request for /healthz is in the log' not grep -q "health-$mark" <<< "$log"
}
# What a new pod of mailer would get: the last value wins, and env comes after envFrom.
mailer_level() {
  kubectl get deployments,configmaps,secrets -o json --request-timeout=3s $ns | jq -r '
    (.items | map({(.kind + "/" + .metadata.name): .}) | add) as $all
    | def plain($key): $all["ConfigMap/\(.name)"].data[$key];
      def secret($key): $all["Secret/\(.name)"].data[$key] | values | @base64d;
    $all["Deployment/mailer"].spec.template.spec.containers[0]
    | [(.envFrom[]? | (.configMapRef | plain("LOG_LEVEL")), (.secretRef | secret("LOG_LEVEL"))),
      (.env[]? | select(.name == "LOG_LEVEL") | .value,
        (.valueFrom.configMapKeyRef | values | plain(.key)), (.valueFrom.secretKeyRef | values | secret(.key)))]
    | map(values) | last'
}
levels() {
  prints 'level {{param.level}}$' kubectl logs "$(pod worker)" $ns && prints 'level warn$' kubectl logs "$(pod mailer)" $ns &&
    saying 'After a restart, mailer would log at \(rtrimstr("\n"))' prints '^warn$' mailer_level
}
{{#hard}}
streamed() {
  local archiver
  archiver=$(pod archiver)
  saying 'Its pods have no busybox container named log' satisfies deployment/archiver \
    '.spec.template.spec | any(.containers[], .initContainers[]?; .name == "log" and (.image | test("busybox")))' $ns &&
    prints 'box 1$' kubectl logs $archiver -c log $ns &&
    kubectl exec $archiver -c archiver $ns -- sh -c "echo $mark >> /var/log/archiver/run.log" && sleep 2 &&
    prints $mark kubectl logs $archiver -c log $ns
}
{{/hard}}
same_programs() {
  local name
  for name in front worker mailer{{#hard}} archiver{{/hard}}; do
    unchanged deployment/$name ".spec.template.spec.containers[?(@.name!='log')]['image','command']" $ns || return
  done
}
check 'Requests appear in the log of nginx' logged
check 'Their lines have the header {{param.header.name}}' has_header
check '/healthz answers, and is not logged' quiet_health
check 'worker logs at {{param.level}}, and mailer stays at warn' levels
{{#hard}}
check 'The container log shows and follows run.log' streamed
{{/hard}}
guard 'The images and commands are unchanged' same_programs
