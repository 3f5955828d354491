. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
pod() { pods_of $1 $ns | head -1; }
front=$(pod front 2>/dev/null) mark=m$RANDOM$RANDOM
address=$(field pod/$front .status.podIP $ns 2>/dev/null)
curl -s -m 1 -o /dev/null -H "{{param.header.name}}: id-$mark" "http://$address/page-$mark"
health=$(curl -s -m 1 -H "{{param.header.name}}: health-$mark" "http://$address/healthz?health-$mark")
sleep 1
log=$(kubectl logs $front -c nginx $ns 2>/dev/null)
logged() { grep -q "/page-$mark" <<< "$log"; }
has_header() { grep "/page-$mark" <<< "$log" | grep -q "id-$mark"; }
quiet_health() { logged && [ "$health" = ok ] && not grep -q "health-$mark" <<< "$log"; }
# What a new pod of mailer would get: its own variable, or else that of its last ConfigMap.
mailer_level() {
  local container=.spec.template.spec.containers[0]
  field deployment/mailer "$container.env[?(@.name=='LOG_LEVEL')].value" $ns | grep . ||
    field "configmap/$(field deployment/mailer "$container.envFrom[-1].configMapRef.name" $ns)" .data.LOG_LEVEL $ns
}
levels() {
  prints 'level {{param.level}}$' kubectl logs "$(pod worker)" $ns && prints 'level warn$' kubectl logs "$(pod mailer)" $ns &&
    prints '^warn$' mailer_level
}
{{#hard}}
streamed() {
  local archiver
  archiver=$(pod archiver)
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
