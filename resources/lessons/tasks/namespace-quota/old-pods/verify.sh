. /opt/orrery/sandbox.sh
have_defaults() {
  local pod pods
  pods=$(pods_of web -n sandbox) && [ -n "$pods" ] || found 'Deployment `web` has no pods' || return
  for pod in $pods; do
    conforms "pod/$pod" '.spec.containers[0].resources | amount("a memory request of"; .requests.memory; "64Mi"; "64Mi"),
      amount("a memory limit of"; .limits.memory; "128Mi"; "128Mi")' -n sandbox || return
  done
}
runs_nginx() {
  rolled_out deployment/web 2 -n sandbox && conforms deployment/web 'must(main.image | test("nginx"); "has the image \(main.image)")' -n sandbox
}
check 'The pods of web have the default request and limit' have_defaults
check 'web has 2 ready nginx replicas' runs_nginx
guard 'The quota is in place' capped
guard 'The defaults are in place' defaulted
