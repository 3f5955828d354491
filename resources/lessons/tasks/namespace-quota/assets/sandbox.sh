. /opt/orrery/lesson.sh

capped() {
  conforms quota '.items | must(. != []; "has no ResourceQuota yet. Did you create it with -n sandbox?"),
    must(any(.[]; (.spec | .scopes == null and .scopeSelector == null) and any(.status.hard | .memory, ."requests.memory"; same("512Mi")));
      last | "has the ResourceQuota `\(.metadata.name)`, with \(.spec.hard // {} | to_entries | map("\(.key)=\(.value)") | join(", "))"
      + (if .spec.scopes or .spec.scopeSelector then ", for some pods only" else "" end) + ". Delete it, and create it again")' -n sandbox
}

# by_default requests|limits VALUE FIELD: what admission gives a new container. FIELD is where a LimitRange sets that.
by_default() {
  local value
  conforms limitrange 'must(.items != []; "has no LimitRange yet. Save the file, and run `kubectl apply -f defaults.yaml`")' -n sandbox || return
  value=$(kubectl -n sandbox run defaults-check --image=nginx --dry-run=server -o "jsonpath={.spec.containers[0].resources.$1.memory}") ||
    found "A new pod is still refused. The LimitRange needs memory under $3, within the quota" || return
  same_value "$2" "${value:-0}" || found "A new container gets the memory ${1%s} ${value:-none}. The field $3 of the LimitRange sets it"
}

defaulted() { by_default requests 64Mi defaultRequest && by_default limits 128Mi default; }
