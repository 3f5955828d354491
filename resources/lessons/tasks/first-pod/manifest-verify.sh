. /opt/orrery/lesson.sh
described() {
  kubectl create --dry-run=client -f /root/cache.yaml -o json | jq -e '.kind == "Pod" and .metadata.name == "cache"
    and (.spec.containers[0] | (.image | test("redis:7")) and any(.env[]?; . == {name: "MODE", value: "practice"}))'
}
check '/root/cache.yaml describes the pod cache, with redis:7 and MODE=practice' described
check 'The pod cache runs Redis' prints PONG kubectl exec cache -- redis-cli ping
check 'Its container has MODE=practice' prints '^practice$' kubectl exec cache -- printenv MODE
check 'The pod web is gone' equals '' pod/web .metadata.name --ignore-not-found
