. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
fails_at_once() {
  equals {{param.retries}} job/validate .spec.backoffLimit $ns &&
    saying 'Its rules for exit codes are: \([.spec.podFailurePolicy.rules[]? | select(.onExitCodes)
      | "\(.action) if \(.onExitCodes.operator) \(.onExitCodes.values)"] | words)' \
      satisfies job/validate '[.spec.podFailurePolicy.rules[] | select(.action == "FailJob" or .action == "Ignore" and .onExitCodes)
        | [.action, .onExitCodes.operator, .onExitCodes.values]] == [["FailJob", "In", [{{param.code}}]]]' $ns &&
    saying 'Its failure policy has not ended it after one pod' satisfies job/validate \
      '.status.failed == 1 and any(.status.conditions[]?; .type == "Failed" and .reason == "PodFailurePolicy")' $ns
}
check 'validate failed at once on exit code {{param.code}}, and would retry other failures {{param.retries}} times' fails_at_once
check 'backfill has no running pod, and can continue' satisfies job/backfill \
  '(.spec.suspend or .spec.parallelism == 0) and (.status.active // 0) == 0 and
  all(.status.conditions[]?; .type != "Failed")' $ns
check 'recount completed, and is allowed 3 pods at a time' satisfies job/recount \
  '.spec.parallelism == 3 and .status.succeeded == 3' $ns
check 'The Jobs of sweep are deleted after {{param.ttl.text}}' \
  equals {{param.ttl.seconds}} cronjob/sweep .spec.jobTemplate.spec.ttlSecondsAfterFinished $ns
{{#hard}}
check 'validate does not count disrupted pods' satisfies job/validate 'any(.spec.podFailurePolicy.rules[]?;
  .action == "Ignore" and any(.onPodConditions[]?; .type == "DisruptionTarget" and .status != "False"))' $ns
check 'regions ran every index once' satisfies job/regions \
  '.status | .failedIndexes == "{{param.shard}}" and .failed == 1 and .succeeded == 3' $ns
{{/hard}}
jobs_are_kept() { unchanged job/backfill .metadata.uid $ns && unchanged job/recount .metadata.uid $ns; }
guard 'backfill and recount were not deleted' jobs_are_kept
guard 'The commands are unchanged' saying 'A Job or the CronJob runs another command' satisfies jobs,cronjobs '
  {validate: "sh -c echo row 7 has no date; exit {{param.code}}", sweep: "echo swept",
    regions: "sh -c test $JOB_COMPLETION_INDEX != {{param.shard}}"} as $given
  | all(.items[] | select($given[.metadata.name]); $given[.metadata.name]
    == ((.spec.jobTemplate // .).spec.template.spec.containers[0] | .command + .args | join(" ")))' $ns
