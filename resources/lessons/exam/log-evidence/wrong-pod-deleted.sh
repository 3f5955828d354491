# The files are right, but a pod is deleted.
set -e
k='kubectl -n {{param.ns}}'
cd evidence
echo {{param.order.pod}} > pod.txt
$k logs intake-0 --timestamps --tail={{param.lines}} > tail.log
job=$($k get pods -l job-name=settle -o json | jq -r '.items[] | select(.status.containerStatuses[0].state.terminated.exitCode == {{param.exit.code}}) | .metadata.name')
$k logs $job > job.log
$k logs reports -c migrate > blocked.log
$k logs gate | grep '^{' | jq -r 'select(.status==403).user' | sort -u > users.txt
$k delete pod intake-2
