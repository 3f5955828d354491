. /opt/orrery/lesson.sh
served() {
  local address
  address=$(field pods '.items[0].status.podIP' -l "$(selector_of deployment/site)")
  [ -n "$address" ] || found 'site has no running pod' || return
  curl -fsS -m 1 "http://$address"
}
check 'The registry has site:1.0' \
  saying 'The registry has these tags of site: \(if . == "" then null else fromjson.tags end | words)' \
  prints '"1\.0"' curl -fsS -m 2 localhost:5000/v2/site/tags/list
check 'The Deployment uses that image, without volumes' \
  saying 'It uses \(.spec.template.spec | "\(.containers[0].image), with \(.volumes | length) volumes")' \
  satisfies deployment/site \
  '.spec.template.spec | (.containers[0].image | split("@")[0]) == "localhost:5000/site:1.0" and .volumes == null'
check 'It has 2 ready replicas' rolled_out deployment/site 2
check 'They serve the site' prints 'Opening soon' served
guard 'The site does not hold the token' saying 'The pushed image has the token in /usr/share/nginx/html' \
  not kubectl exec deployment/site --pod-running-timeout=1s -- grep -rq DEPLOY_TOKEN /usr/share/nginx/html
