. /opt/orrery/lesson.sh
ns={{param.ns}}
feed() { satisfies deployment/feed "$1" -n $ns; }
in_pod() { timeout 5 kubectl -n $ns exec deployment/feed -- "$@"; }
restored() {
  feed '.spec.template.spec.containers[0] | .image == "{{param.target.image}}"
    and any(.env[]; . == {name: "BUILD", value: "{{param.target.build}}"})'
}
rolled_back() { restored && rolled_out deployment/feed 4 -n $ns; }
uses_new_config() {
  feed '.spec.template | tostring | contains("feed-v2") and (contains("feed-v1") | not)' &&
    prints '^{{param.setting.value}}$' in_pod printenv {{param.setting.key}} && in_pod printenv REGION
}
has_key() {
  feed '.spec.template.spec.volumes | tostring | contains("\"feed-signing\"")' &&
    [ "$(in_pod cat /etc/feed/key.pem)" = "$(cat /opt/orrery/signing.key)" ] &&
    prints '^400$' in_pod stat -L -c %a /etc/feed/key.pem
}
check 'feed runs 4 replicas of the template of revision {{param.target.revision}}' rolled_back
check 'Rolling updates have the requested pace' feed '
  def pods(round): if type == "string" then rtrimstr("%") | tonumber * 4 / 100 | round else . end;
  .spec | .minReadySeconds == 5 and (.strategy.rollingUpdate |
    (.maxSurge | pods(ceil)) == {{param.pace.surge}} and (.maxUnavailable | pods(floor)) == {{param.pace.unavailable}})'
check 'feed-v2 is immutable and has the right data' satisfies configmap/feed-v2 '.immutable and .data ==
  {LOG_LEVEL: "info", CACHE_SECONDS: "60", REGION: "north"} + {"{{param.setting.key}}": "{{param.setting.value}}"}' \
  -n $ns
check 'The pods get their variables from feed-v2' uses_new_config
{{#hard}}
check 'The pods have the key from the Secret, with mode 0400' has_key
check 'The final revision has the change cause' satisfies replicasets '.items | map(.metadata.annotations)
  | max_by(."deployment.kubernetes.io/revision" | tonumber)."kubernetes.io/change-cause" == "restore stable build"' \
  -l app=feed -n $ns
{{/hard}}
guard 'feed was not deleted' unchanged deployment/feed .metadata.uid -n $ns
