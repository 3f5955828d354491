. /opt/orrery/lesson.sh
# Within the last cycle, so that the restart lies in the time without a lost request.
restarted() {
  local at
  at=$(field deployment/storefront '.spec.template.metadata.annotations.kubectl\.kubernetes\.io/restartedAt' -n shop)
  [ -n "$at" ] && (($(date +%s) - $(date -d "$at" +%s) < 65)) ||
    found 'storefront has not been restarted in the last minute' || return
  rolled_out deployment/storefront 2 -n shop
}
waits() {
  satisfies deployment/storefront \
    '.spec.template.spec.containers[0] | .readinessProbe // .startupProbe // .lifecycle.postStart' -n shop
}
check 'A pod gets requests only when it can serve them' \
  saying 'A new pod gets requests as soon as its container has started' waits
check 'The latest restart has finished, with 2 ready replicas' restarted
guard 'The CronJob rotate runs every minute, as before' \
  saying 'Its schedule or its job has changed, or it is suspended' \
  unchanged cronjob/rotate '.spec.schedule} {.spec.suspend} {.spec.jobTemplate' -n shop
guard 'storefront runs the program of its image, with nothing mounted over it' \
  saying 'The container has a command, arguments or a mount of its own' satisfies deployment/storefront \
  '.spec.template.spec.containers[0] | (.command // .args // .volumeMounts) == null' -n shop
