. /opt/orrery/lesson.sh
tolerates='any(.tolerations[]?; (.effect // "NoSchedule") == "NoSchedule" and (.key // "team") == "team"
  and (.operator == "Exists" or .value == "data"))'
nodes() { field pods '.items[*].spec.nodeName' -l "app=$1"; }
taints='[.spec.taints[]? | "\(.key)\(if .value then "=" + .value else "" end):\(.effect)"]'

tainted() {
  conforms nodes '.items[] | select(.metadata.name != "node02") | must(all(.spec.taints[]?; .key != "team");
    "has the taint on \(.metadata.name). Remove it there with kubectl taint node \(.metadata.name) team-")' &&
    conforms node/node02 "$taints"' | must(. != []; "has no taint yet"),
      must(index("team=data:NoSchedule"); "has the taint \(join(", ")). Remove a wrong taint with kubectl taint node node02 KEY-"),
      (.[] | must(. == "team=data:NoSchedule"; "also has the taint \(.). Remove it with kubectl taint node node02 \(.)-"))'
}
labelled() {
  conforms node/node02 '.metadata.labels.team | must(.; "has no label team yet"), must(. == "data"; "has the label team=\(.). Set it again, with --overwrite")' &&
    conforms nodes '.items[].metadata | must(.name == "node02"; "has that label on \(.name) too. Remove it with kubectl label node \(.name) team-")' -l team=data
}
web_has_left() {
  [[ $(nodes web) != *node02* ]] || found 'A pod of web is still on node02' || return
  rolled_out deployment/web 2
}
web_stays_away() { conforms deployment/web "must(pod | $tolerates | not; \"tolerates the taint team=data:NoSchedule. Remove that toleration\")"; }
requires_label() {
  conforms deployment/reports 'pod | must(.nodeName == null; "has a nodeName, which bypasses the scheduler. Remove it"),
    must(.nodeSelector.team == "data" or
      (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms // [{}]
        | all(any(.matchExpressions[]?; . == {key: "team", operator: "In", values: ["data"]})));
      if .nodeSelector then "has the nodeSelector \(.nodeSelector | shown). The label is team: data"
      else "has no nodeSelector yet. Add it to reports.yaml, and apply the file" end)'
}
