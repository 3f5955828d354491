# Loops over the pods, and reads their status with jq.
k='kubectl -n {{param.ns}}'
cd /root/evidence
for pod in intake-{0,1,2}; do
  if $k logs $pod | grep -q '{{param.order.id}} rejected'; then echo pod/$pod > pod.txt; fi
done
$k logs intake-0 --timestamps | tail -{{param.lines}} > tail.log
$k logs "$($k get pods -o json |
  jq -r '.items[] | select(.status.containerStatuses[0].state.terminated.exitCode == {{param.exit.code}}).metadata.name')" > job.log
$k logs reports --prefix -c "$($k get pod reports -o json |
  jq -r '.status.initContainerStatuses[] | select(.state.running).name')" > blocked.log
$k logs gate | awk -F'"' '/"status":403/ && !seen[$4]++ { print $4 }' > users.txt
