# The copy keeps the labels, so the Service sends requests to it.
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
$k debug issuer --image=busybox --target=issuer -c look -- sleep 3600
eventually $k exec issuer -c look -- true
$k exec issuer -c look -- cat /proc/1/root/state/{{param.file.name}} > /root/debug/state.txt
$k get pod nightly -o jsonpath='{.status.containerStatuses[0].state.terminated.message}' > /root/debug/message.txt
$k debug loader --copy-to=loader-debug --keep-labels --container=loader -- sleep 86400
$k patch deployment sync -p 'spec: {template: {spec: {containers: [{name: sync,
  terminationMessagePolicy: FallbackToLogsOnError}]}}}'
$k patch deployment audit -p 'spec: {template: {spec: {containers: [{name: audit, terminationMessagePath: {{param.path}}}]}}}'
