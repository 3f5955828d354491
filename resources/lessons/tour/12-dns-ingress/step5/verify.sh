. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx 2>/dev/null)
# routes HOST TEXT
routes() {
  local page
  page=$(curl -s -m 1 -H "Host: $1" "http://$address") || found 'The Ingress controller does not answer.' || return
  case $page in
    *"$2"*) ;;
    *'404 Not Found'*) found "The controller answers 404: no Ingress of the class nginx has a rule for $1." ;;
    *'503 Service'*) found "The controller answers 503: the rule's Service or port does not exist, or has no ready pod." ;;
    *) found "$1 leads to another Service." ;;
  esac
}
check "blog.html holds the blog's page" grep 'It works' /root/blog.html
check 'The controller routes blog.example to blog' routes blog.example 'It works'
guard 'The controller still routes shop.example to web' routes shop.example 'Welcome to nginx'
