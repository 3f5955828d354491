. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
check 'validate failed at once on exit code {{param.code}}, and would retry other failures' satisfies job/validate \
  '.spec.backoffLimit == {{param.retries}} and .status.failed == 1 and
  any(.status.conditions[]?; .type == "Failed" and .reason == "PodFailurePolicy") and
  [.spec.podFailurePolicy.rules[] | select(.action == "FailJob").onExitCodes | [.operator, .values]]
    == [["In", [{{param.code}}]]]' $ns
check 'backfill has no running pod, and can continue' satisfies job/backfill \
  '(.spec.suspend or .spec.parallelism == 0) and (.status.active // 0) == 0 and
  all(.status.conditions[]?; .type != "Failed")' $ns
check 'recount completed, with up to 3 pods at a time' satisfies job/recount \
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
