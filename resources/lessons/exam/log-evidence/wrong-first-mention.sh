# Takes the first pod that mentions the order.
k='kubectl -n {{param.ns}}'
cd /root/evidence
$k logs -l app=intake --tail=-1 --prefix | grep {{param.order.id}} | sort | head -1 | cut -d/ -f2 > pod.txt
$k logs intake-0 --tail={{param.lines}} --timestamps > tail.log
pod=$($k get pods -l job-name=settle -o 'custom-columns=:.metadata.name,:..terminated.exitCode' |
  awk '$2 == {{param.exit.code}} { print $1 }')
$k logs $pod > job.log
$k logs reports -c migrate > blocked.log
$k logs gate | grep '^{' | jq -r 'select(.status == 403).user' | sort -u > users.txt
