# Reads the debug container's log, and writes the copy by hand.
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
$k debug issuer --image=busybox:1.36 --target=issuer --profile=sysadmin -c once -- cat /proc/1/root/state/{{param.file.name}}
eventually prints . $k logs issuer -c once
$k logs issuer -c once > debug/state.txt
$k describe pod nightly | grep Message: > debug/message.txt
$k run loader-debug --image=busybox --env=SOURCE=/import/today -- sleep 86400
$k get deployment sync -o yaml | sed 's/Policy: File/Policy: FallbackToLogsOnError/' | $k replace -f -
$k get deployment audit -o yaml | sed 's|/dev/termination-log|{{param.path}}|' | $k replace -f -
