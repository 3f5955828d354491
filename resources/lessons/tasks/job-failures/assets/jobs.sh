. /opt/orrery/lesson.sh

# parse CONDITIONS: a sentence ends by saying how a change reaches the Job.
parse() { conforms job/parse "($1)"' + ". Change the file, save it, and replace the Job"'; }

retried_twice() { parse 'must(.spec.backoffLimit == 2; "has backoffLimit: \(.spec.backoffLimit)")'; }

fails_for_65() {
  parse '[.spec.podFailurePolicy.rules[]? | select(.action == "FailJob").onExitCodes] | must(. != []; "has no rule with the action FailJob"),
    (.[] | must(.operator == "In" and .values == [65];
      "has a FailJob rule for \(if . then "codes \(.operator) \(.values)" else "a condition" end), and not only for code 65"))'
}

# failed_for JOB REASON
failed_for() {
  conforms "job/$1" 'one(.status.conditions[] | select(.type == "Failed").reason) as $reason
    | must($reason; "has not ended yet, and has \(.status.failed // 0) failed pods"),
      must($reason == "'"$2"'"; "failed with the reason \($reason), and not '"$2"'")'
}

# each_run FIELD VALUE
each_run() {
  conforms cronjob/fetch '.spec.jobTemplate.spec | .'"$1"' as $value | must($value == '"$2"';
    if $value then "has '"$1"': \($value)" elif .template.spec.'"$1"' then "has '"$1"' in the pod template, where it limits each pod, and not"
    else "has no '"$1"'" end + " in spec.jobTemplate.spec")'
}

limited() { each_run activeDeadlineSeconds 20 && each_run backoffLimit 1; }
