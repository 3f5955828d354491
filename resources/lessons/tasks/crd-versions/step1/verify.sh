. /opt/orrery/lesson.sh
# accepts SPEC: prints the policy that would be stored.
accepts() {
  kubectl create --dry-run=server -o 'jsonpath={.spec.policy}' -f - <<EOF
{"apiVersion": "example.com/v1alpha1", "kind": "Cache", "metadata": {"generateName": "check-"}, "spec": $1}
EOF
}
validates() {
  local spec
  for spec in '{"shards": 1}' '{"shards": 8}'; do succeeds "Creating a Cache with $spec" accepts "$spec" || return; done
  for spec in '{"shards": 0}' '{"shards": 9}' '{}'; do saying "The spec $spec is accepted" not accepts "$spec" || return; done
}
check 'A spec needs 1 to 8 shards' validates
check 'policy defaults to lru' yields "Reading a new Cache's policy" lru accepts '{"shards": 2}'
guard 'The Cache sessions is kept' equals 3 cache/sessions .spec.shards
