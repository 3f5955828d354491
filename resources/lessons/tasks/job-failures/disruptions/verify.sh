. /opt/orrery/jobs.sh
check 'Disruptions do not count' parse '[.spec.podFailurePolicy.rules[]? | select(any(.onPodConditions[]?; .type == "DisruptionTarget")).action]
  | must(. != []; "has no rule for the condition DisruptionTarget"), must(.[0] == "Ignore"; "has the action \(.[0]) for DisruptionTarget")'
fails_at_once() { fails_for_65 && failed_for parse PodFailurePolicy; }
check 'Code 65 still fails parse at once' fails_at_once
guard 'Other failures get 2 retries' retried_twice
