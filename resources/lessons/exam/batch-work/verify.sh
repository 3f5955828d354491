. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
ran_once() {
  satisfies job/digest-manual '.status.succeeded == 1' $ns &&
    prints '^digest sent$' kubectl logs job/digest-manual $ns &&
    equals "$(field job/digest-manual .spec.template.spec.containers $ns)" \
      cronjob/digest .spec.jobTemplate.spec.template.spec.containers $ns
}
reindexed() {
  local index
  satisfies job/reindex '.spec.completionMode == "Indexed" and .spec.parallelism == 2 and
    .spec.completions == {{param.shards}} and .status.succeeded == {{param.shards}}' $ns || return 1
  for ((index = 0; index < {{param.shards}}; index++)); do
    [ "$(kubectl logs -l job-name=reindex,batch.kubernetes.io/job-completion-index=$index $ns | sort -u)" = \
      "shard $index" ] ||
      return 1
  done
}
replaced() {
  not kubectl get pod node-stats $ns &&
    satisfies daemonset/node-stats '.status.numberReady == 1 and (.spec.template.spec |
    .nodeName == null and .nodeSelector == null and any(.tolerations[]?; . == {operator: "Exists"}) and
    any(.volumes[]?; .hostPath.path == "/var/log") and (.containers[0] | any(.env[]?; .name == "INTERVAL") and
    any(.volumeMounts[]?; .mountPath == "/host/log" and .readOnly)))' $ns
}
check 'digest has the schedule and time zone' satisfies cronjob/digest \
  '.spec | (.schedule | ascii_downcase | test("{{param.when.test}}")) and .timeZone == "Europe/Lisbon" and
    (.suspend | not)' $ns
check 'It has the policy for overlapping runs, and the history limits' \
  equals '{{param.overlap.policy}} 2 4' cronjob/digest \
  '.spec.concurrencyPolicy} {.spec.successfulJobsHistoryLimit} {.spec.failedJobsHistoryLimit' $ns
check 'Each run has {{param.deadline}} seconds, and one retry in a new pod' \
  satisfies cronjob/digest '.spec.jobTemplate.spec |
  .activeDeadlineSeconds == {{param.deadline}} and .backoffLimit == 1 and .template.spec.restartPolicy == "Never"' $ns
check 'digest-manual ran the command of digest' ran_once
{{#hard}}
check 'reindex completed {{param.shards}} numbered pods, 2 at a time' reindexed
check 'A DaemonSet that tolerates every taint has replaced node-stats' replaced
{{/hard}}
