. /opt/orrery/removed-apis.sh
tolerates() {
  in_file DaemonSet '"node-role.kubernetes.io/control-plane" as $key
    | must(pod.tolerations or ([.. | objects | select(has("tolerations"))] == []);
      "has `tolerations` in the wrong place. Start it in the same column as `containers`"),
    must(pod.tolerations; "has no `tolerations` yet. Add them above `containers`"),
    (pod.tolerations | must(type == "array"; "has `tolerations` that are not a list. Put a dash before `key`"),
      (map(select(.key == $key or (.key // "") == "" and .operator == "Exists")) as $matching
      | must($matching[0]; "tolerates the `key` `\(.[0].key)`. Change it to `\($key)`"),
        must(any($matching[]; .effect // "" | IN("", "NoSchedule")); "tolerates the `effect` `\($matching[0].effect)`. Change it to `NoSchedule`"),
        must(any($matching[]; (.value // "") == ""); "tolerates the `value` `\($matching[0].value)`, but the taint has no value. Remove that field")))' &&
    daemonset_valid
}
matches() {
  saying 'The cluster differs from `agents.yaml`. When the file is right, run `kubectl apply -f agents.yaml`' is_applied -f agents.yaml
}
on_both() {
  runs_nginx && conforms daemonset/agent 'must(pod.tolerations or .status.numberReady == 2; "has no `tolerations` in the cluster yet, so it skips `controlplane`"),
    must(.status.numberReady == 2; "has a ready pod on \(.status.numberReady) of the 2 nodes")'
}
check "The file's DaemonSet may run on controlplane" tolerates
check 'agent runs nginx on both nodes' on_both
guard 'The cluster matches the file' matches
guard "The file's CronJob is valid" cronjob_valid
guard 'CronJob cleanup has its schedule, image and command' cronjob_kept
guard 'controlplane keeps its taint' taint_kept
