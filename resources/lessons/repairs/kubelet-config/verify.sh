. /opt/orrery/lesson.sh
rejects_anonymous() {
  local answer port
  answer=$(curl -sk -m 5 https://node01:10250/pods)
  [ -n "$answer" ] || found 'The node does not answer' || return
  [[ $answer == *Unauthorized* ]] || found 'The node accepts a request without credentials' || return
  port=$(kubectl get --raw /api/v1/nodes/node01/proxy/configz --request-timeout=3s | jq '.kubeletconfig.readOnlyPort | select(. > 0)')
  [ -z "$port" ] || not_served "A request without credentials to port $port" PodList curl -s -m 1 "http://node01:$port/pods"
}
check 'The node is Ready' ready node/node01
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'The node rejects anonymous requests' rejects_anonymous
check 'kubectl logs works' saying 'kubectl logs shows nothing for the pods of storefront' \
  prints . kubectl -n shop logs deployment/storefront --tail=1 --pod-running-timeout=1s
