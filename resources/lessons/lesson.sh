# Helpers for lesson scripts. Load them with: . /opt/orrery/lesson.sh

# check TEXT COMMAND...: one line of the checklist. The step passes only if every line does.
check() {
  local text=$1
  shift
  if "$@" >/dev/null 2>&1; then echo "ok - $text"; else echo "not ok - $text"; fi
}

# guard TEXT COMMAND...: something that holds from the start and must stay so. Listed only when broken.
guard() {
  local text=$1
  shift
  "$@" >/dev/null 2>&1 || echo "not ok - $text # guard"
}

# not COMMAND...
not() { ! "$@"; }

# prints REGEX COMMAND...: the command's stdout matches.
prints() {
  local pattern=$1
  shift
  "$@" | grep -Eq -- "$pattern"
}

# field OBJECT JSONPATH [KUBECTL FLAGS]
field() { kubectl get "$1" -o "jsonpath={$2}" --request-timeout=3s "${@:3}"; }

# equals VALUE OBJECT JSONPATH [KUBECTL FLAGS]
equals() {
  local value
  value=$(field "${@:2}") && [ "$value" = "$1" ]
}

# ready OBJECT [KUBECTL FLAGS]: a pod or node is Ready.
ready() { equals True "$1" '.status.conditions[?(@.type=="Ready")].status' "${@:2}"; }

# rolled_out OBJECT COUNT [KUBECTL FLAGS]: a Deployment or StatefulSet has COUNT replicas, all updated and ready.
rolled_out() {
  local generation
  generation=$(field "$1" .metadata.generation "${@:3}") &&
    equals "$generation $2 $2 $2" "$1" \
      '.status.observedGeneration} {.status.replicas} {.status.updatedReplicas} {.status.readyReplicas' "${@:3}"
}

# responds SERVICE PORT[/PATH] [KUBECTL FLAGS]: prints the HTTP response of a Service's cluster IP.
responds() {
  local address
  address=$(field "service/$1" .spec.clusterIP "${@:3}") && curl -fsS -m 1 "http://$address:$2"
}

# eventually COMMAND...: for setup and solutions; retries every 2 seconds, 150 times.
eventually() {
  local attempt
  for attempt in {1..150}; do
    if "$@" >/dev/null 2>&1; then return 0; fi
    sleep 2
  done
  echo "never succeeded: $*" >&2
  return 1
}

# satisfies OBJECT FILTER [KUBECTL FLAGS]: the jq filter is true of the object, or of the list if OBJECT is a kind.
satisfies() {
  local json
  json=$(kubectl get "$1" -o json --request-timeout=3s "${@:3}") && jq -e "$2" <<< "$json"
}

# remember OBJECT JSONPATH [KUBECTL FLAGS]: for setup. `unchanged`, with the same arguments, compares with that value.
remember() { field "$@" > "$(remembered_file "$@")"; }
unchanged() { equals "$(cat "$(remembered_file "$@")")" "$@"; }
remembered_file() { echo "/opt/orrery/remembered-$(md5sum <<< "$*" | cut -c1-16)"; }

# happened REGEX...: lines of the cluster's history match, in this order. docs/writing-lessons.md describes the lines.
happened() {
  local pattern found seen=0
  for pattern in "$@"; do
    found=$(tail -n "+$((seen + 1))" /opt/orrery/history | grep -Enm1 -- "$pattern")
    [ -n "$found" ] || return 1
    seen=$((seen + ${found%%:*}))
  done
}

# while_drained NODE REGEX: a matching line was recorded while NODE was cordoned, after a pod was evicted from it.
while_drained() {
  node=$1 pattern=$2 awk '
    $4 == "nodes" && $5 == ENVIRON["node"] && / spec\.unschedulable=/ { cordoned = / spec\.unschedulable=true/ }
    cordoned && $4 ~ /^pods(\/eviction)?$/ && $6 == "spec.nodeName=" ENVIRON["node"] { evicted = 1 }
    cordoned && evicted && $0 ~ ENVIRON["pattern"] { found = 1 }
    END { exit !found }' /opt/orrery/history
}

# forget_history: for the end of a setup whose own commands must not count.
forget_history() { : > /opt/orrery/history; }
