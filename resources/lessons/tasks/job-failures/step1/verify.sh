. /opt/orrery/lesson.sh
check 'The policy failed parse' conforms job/parse \
  'must(any(.status.conditions[]?; .type == "Failed" and .reason == "PodFailurePolicy"); "has not failed with the reason PodFailurePolicy")'
check 'Other failures get 2 retries' conforms job/parse '.spec | want(.backoffLimit; 2),
  must(all(.podFailurePolicy.rules[]? | select(.action == "FailJob").onExitCodes; .operator == "In" and .values == [65]);
    "fails at once for something other than code 65")'
check 'Disruptions do not count' conforms job/parse '
  must(any(.spec.podFailurePolicy.rules[]?; .action == "Ignore" and any(.onPodConditions[]?; .type == "DisruptionTarget"));
    "has no rule that ignores DisruptionTarget")'
