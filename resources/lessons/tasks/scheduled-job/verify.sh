. /opt/orrery/report.sh
echoes() {
  busybox && report '.spec.jobTemplate | main | (.command + .args // []) as $words
    | must($words != []; "has no command. It goes at the end, after --"),
      must($words[0] | contains(" ") | not; "has the command \($words[0] | tojson) as one word. Delete the CronJob, and create it again without those quotes"),
      must($words | join(" ") | test("report.*sent"); "has the command \($words | join(" ") | tojson)")'
}
check 'report starts daily at 02:30' daily
check 'It prints "report sent" in busybox' echoes
