. /opt/orrery/lesson.sh
node_port() {
  local address
  equals 30080 service/web '.spec.ports[?(@.port==8080)].nodePort' || return
  for address in $(field nodes '.items[*].status.addresses[?(@.type=="InternalIP")].address'); do
    prints nginx curl -fsS -m 1 "http://$address:30080" || return
  done
}
check 'Deployment web has 3 ready replicas' rolled_out deployment/web 3
check 'They are the endpoints of Service web' test "$(endpoints_of web)" = "$(pods_of web)"
check 'It responds on port 8080' prints nginx responds web 8080
check 'It responds on port 30080 of every node' node_port
