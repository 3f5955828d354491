k='kubectl -n {{param.ns}}'
cd /root/evidence
# With a selector, kubectl shows only 10 lines of each pod unless you set --tail.
$k logs -l app=intake --tail=-1 --prefix | grep '{{param.order.id}} rejected' | cut -d/ -f2 > pod.txt
$k logs intake-0 --tail={{param.lines}} --timestamps > tail.log
# The exit code is in the pod's status.
pod=$($k get pods -l job-name=settle -o 'custom-columns=:.metadata.name,:..terminated.exitCode' |
  awk '$2 == {{param.exit.code}} { print $1 }')
$k logs $pod > job.log
# Init:1/3 means that the second init container is running.
$k logs reports -c migrate > blocked.log
{{#hard}}
# 403 also appears as a size, so test the field.
$k logs gate | grep '^{' | jq -r 'select(.status == 403).user' | sort -u > users.txt
{{/hard}}
