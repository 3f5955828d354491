. /opt/orrery/workloads.sh
seed() { created Job seed && conforms job/seed "$1"; }
recorded() {
  seed 'must(any(pod.containers[]; (.image | test("(^|/)redis:7($|@)"))
        and (.command + .args // [] | join(" ") | test("redis-cli.* schema") and (test("(\\|\\||;) *(true|:|exit 0)") | not)));
      main | "runs \(.command + .args // [] | join(" ") | tojson) in \(.image). It must run the redis-cli command in redis:7, and fail if that fails"),
    must(any(.status.conditions[]?; .type == "Complete" and .status == "True"); "has not completed, and has \(.status.failed // 0) failed pods"),
    must(.status.succeeded == 1; "has \(.status.succeeded) successful pods. It must succeed only once")' &&
    saying 'Pod `store-0` has \(if . == "" then "no key schema" else "schema: \(.)" end)' prints '^1$' in_redis store-0 get schema
}
check 'Job seed is retried, at most 2 times' from_file seed.yaml seed 'must(IN(.spec.backoffLimit; 1, 2);
  "has backoffLimit: \(.spec.backoffLimit). Set it to 2 in the file, and apply the file again")'
check 'It has completed, and store-0 has the record' recorded
