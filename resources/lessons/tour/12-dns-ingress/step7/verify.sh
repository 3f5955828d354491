. /opt/orrery/lesson.sh
address=$(field gateway/public '.status.addresses[0].value' 2>/dev/null)
# routes HOST TEXT
routes() {
  local page
  page=$(curl -s -m 1 -w ' %{http_code}' -H "Host: $1" "http://$address") || found 'The Gateway does not answer.' || return
  case $page in
    *"$2"*) ;;
    *' 404') found "It answers 404: none of its HTTPRoutes names $1." ;;
    *' 50'?) found "It answers ${page##* }: the route's Service or port does not exist, or has no ready pod." ;;
    *) found "$1 leads to another Service." ;;
  esac
}
check 'The Gateway routes blog.example to blog' routes blog.example 'It works'
guard 'The Gateway still routes shop.example to web' routes shop.example 'Welcome to nginx'
