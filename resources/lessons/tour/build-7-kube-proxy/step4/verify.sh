. /opt/orrery/assemble.sh
answers() {
  local mark="check=$RANDOM"
  saying 'A connection to that port fails' prints nginx curl -fs -m 1 "node01:30080/?$mark" &&
    saying 'The answer comes from another pod' prints "$mark" kubectl logs -l app=web --tail=50 --request-timeout=3s
}
check 'The pods of web answer on port 30080 of node01' answers
