. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
saved() { grep -Fq "$(cat /opt/orrery/$1)" /root/debug/$1; }
read_state() { saved state.txt && satisfies pod/issuer 'any(.spec.ephemeralContainers[]?; .image | test("busybox"))' $ns; }
copied() {
  ready pod/loader-debug $ns && satisfies pod/loader-debug '.metadata.labels.app != "loader" and any(.spec.containers[];
    (.command + .args | join(" ") | endswith("sleep 86400")) and any(.env[]?; .value == "/import/today"))' $ns
}
# reports DEPLOYMENT TEXT
reports() {
  prints "$2" field "pod/$(pods_of $1 $ns | head -1)" '.status.containerStatuses[0]..terminated.message' $ns ||
    prints "$2" field "pod/$(pods_of $1 $ns | tail -1)" '.status.containerStatuses[0]..terminated.message' $ns
}
untouched() {
  local pod
  for pod in issuer nightly loader; do unchanged pod/$pod .metadata.uid $ns || return; done
  unchanged service/loader .spec.selector $ns
}
check 'state.txt has the file, and issuer has a debug container' read_state
check 'message.txt has the termination message' saved message.txt
check 'loader-debug sleeps, outside the Service' copied
check 'The status of sync shows the end of its log' reports sync 'refused our key'
{{#hard}}
check 'The status of audit shows its reason' reports audit 'ledger is locked'
{{/hard}}
guard 'The three pods were not replaced, and the Service is unchanged' untouched
