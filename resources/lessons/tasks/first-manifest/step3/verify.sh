. /opt/orrery/lesson.sh
saved() {
  local json problem
  json=$(kubectl create --dry-run=client -f cache.yaml -o json 2>&1) ||
    found "cache.yaml cannot be read. Check the indentation, and the space after each colon. kubectl says: ${json##*: error converting YAML to JSON: }" || return
  problem=$(jq -r '.spec.containers[0].env as $env
    | if $env == null and any(.. | objects; has("env")) then "env is outside the container. It must start in the same column as image"
      elif $env == null then "The saved file has no env. Add it in the Editor, and choose Save"
      elif $env | type != "array" then "env is not a list. Its item starts with a dash and a space: - name: MODE"
      elif any($env[]; . == {name: "MODE", value: "practice"}) then empty
      else "env holds \($env | tojson). It needs one item with the two fields name and value" end' <<< "$json")
  [ -z "$problem" ] || found "$problem"
}
running() {
  kubectl get pod cache || found 'There is no pod cache yet. Apply the file once it is right.' || return
  ready pod/cache && saying 'The pod was created without MODE=practice. Delete it, and apply the file again' \
    prints '^practice$' kubectl exec cache -- printenv MODE
}
check 'cache.yaml gives the container MODE=practice' saved
check 'The pod cache runs with that variable' running
