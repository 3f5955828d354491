. /opt/orrery/lesson.sh
page() { ready pod/web -n shop && prints Welcome curl -fsS -m 1 "$(field pod/web .status.podIP -n shop)"; }
check 'Pod web serves the page' page
check 'The container has the password' \
  saying 'The container is not running, or has no variable PASSWORD' \
  kubectl -n shop exec web -- printenv PASSWORD
