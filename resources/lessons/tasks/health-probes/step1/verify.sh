. /opt/orrery/lesson.sh
container() { satisfies deployment/web ".spec.template.spec.containers[0] | $1"; }
probes() {
  saying "\\(.spec.template.spec.containers[0].$1 | \"The $1 \" + "'if . == null then "is missing"
    elif .httpGet then "gets \(.httpGet.path) from port \(.httpGet.port) every \(.periodSeconds) seconds"
    else "makes no HTTP request" end)' \
    container '[80, (.ports[]? | select(.containerPort == 80).name)] as $ports | .'"$1"'
    | .periodSeconds == 5
      and (.httpGet | "/" + (.path | ltrimstr("/") | split("?")[0]) == "'"$2"'"
        and (.port | IN($ports[])) and .scheme == "HTTP" and .host == null)'
}
check '/ready on port 80 controls traffic, every 5 seconds' probes readinessProbe /ready
check '/healthz on port 80 controls restarts, every 5 seconds' probes livenessProbe /healthz
check 'Each acts after at most 6 failures' \
  saying '\(.spec.template.spec.containers[0] | "The failure threshold is \(.readinessProbe.failureThreshold | words)"
    + " for readiness, and \(.livenessProbe.failureThreshold | words) for liveness")' \
  container 'all(.readinessProbe, .livenessProbe; . and .failureThreshold <= 6)'
check 'web is updated and ready' rolled_out deployment/web 1
