. /opt/orrery/node.sh
on_node02() {
  rolled_out deployment/reports 2 && saying 'The pods of reports are on \(split(" ") | words)' prints '^node02 node02$' nodes reports
}
check 'reports tolerates the taint' conforms deployment/reports 'pod | must(.tolerations; "has no tolerations yet. Add them to reports.yaml, and apply the file"),
  must('"$tolerates"'; "tolerates \([.tolerations[] | "\(.key // "")=\(.value // ""):\(.effect // "")"] | join(", ")). The taint is team=data:NoSchedule")'
check 'Both pods of reports run on node02' on_node02
guard 'reports does not tolerate every taint' conforms deployment/reports \
  'must(all(pod.tolerations[]?; .key); "has a toleration without a key, which matches every taint")'
guard 'reports requires the label' requires_label
guard 'Only node02 has the label' labelled
guard 'node02 has the taint' tainted
guard 'Both pods of web run on other nodes' web_has_left
guard 'web does not tolerate the taint' web_stays_away
