. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
runs_on_worker() {
  saying '\(if .spec.nodeName then "It is on " + .spec.nodeName + ": " + (.status.reason // .status.phase) else "It has no node yet" end)' \
    satisfies "pod/$1" '.status.phase == "Running" and .spec.nodeName != "controlplane"'
}
for pod in api batch db; do check "Pod $pod runs on a worker" runs_on_worker $pod; done
guard 'Pod idle is still there' equals node01 pod/idle .spec.nodeName
guard 'The requests are unchanged' saying 'They are \([.items[].spec.containers[].resources.requests.cpu] | words)' \
  satisfies pods 'all(.items[]; .spec.containers[0].resources.requests.cpu == ({batch: "2100m"}[.metadata.name] // "1500m"))' -l lesson=waiting
guard 'Pod db still asks for an SSD' equals ssd pod/db .spec.nodeSelector.disk
guard 'Each pod can still run on a worker' saying 'A pod is bound only once' \
  satisfies pods 'all(.items[]; .status.phase != "Failed" and .spec.nodeName != "controlplane")' -l lesson=waiting
