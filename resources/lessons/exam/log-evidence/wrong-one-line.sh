# Puts all the users on one line.
k='kubectl -n {{param.ns}}'
cd /root/evidence
$k logs -l app=intake --tail=-1 --prefix | grep '{{param.order.id}} rejected' | cut -d/ -f2 > pod.txt
$k logs intake-0 --tail={{param.lines}} --timestamps > tail.log
pod=$($k get pods -l job-name=settle -o 'custom-columns=:.metadata.name,:..terminated.exitCode' |
  awk '$2 == {{param.exit.code}} { print $1 }')
$k logs $pod > job.log
$k logs reports -c migrate > blocked.log
{{#hard}}
$k logs gate | grep '^{' | jq -r 'select(.status == 403).user' | sort -u | xargs > users.txt
{{/hard}}
