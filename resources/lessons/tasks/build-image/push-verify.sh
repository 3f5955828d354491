. /opt/orrery/lesson.sh
served() {
  curl -fsS -m 1 "http://$(field pods '.items[0].status.podIP' -l "$(selector_of deployment/site)")"
}
check 'The registry has site:1.0' prints '"1\.0"' curl -fsS -m 2 localhost:5000/v2/site/tags/list
check 'The Deployment uses that image, without volumes' satisfies deployment/site \
  '.spec.template.spec | .containers[0].image == "localhost:5000/site:1.0" and .volumes == null'
check 'It has 2 ready replicas' rolled_out deployment/site 2
check 'They serve the site' prints 'Opening soon' served
