. /opt/orrery/lesson.sh

# report CONDITIONS
report() { field cronjob/report .kind || found 'There is no CronJob `report` yet' || return; conforms cronjob/report "$1"; }

daily() {
  report '.spec | must(.schedule | test("^ *30 +0?2 +([*?]|1-31)(/1)? +([*?]|1-12|jan-dec)(/1)? +([*?]|0-6|sun-sat)(/1)? *$"; "i");
      "has the schedule \(.schedule | tojson). The minute comes first, and then the hour"),
    must(.suspend | not; "has suspend: true, so it starts no run")'
}

busybox() { report '.spec.jobTemplate | main | must(.image | test("busybox"); "has the image \(.image), and not busybox")'; }

skips() { report '.spec | must(.concurrencyPolicy == "Forbid"; "has concurrencyPolicy: \(.concurrencyPolicy), which does not skip a run")'; }

counted() {
  report '.spec.jobTemplate.spec | must(.completions == 3; "has completions: \(.completions // 1) in spec.jobTemplate.spec"),
    must(.parallelism == 2; "has parallelism: \(.parallelism // 1) in spec.jobTemplate.spec")'
}
