set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace metrics
kubectl create namespace sandbox
kubectl label namespace metrics team=observability
server() {
  eventually kubectl -n "$1" run "$2" --image=busybox -l "$3" -- sh -c \
    'hostname > /tmp/index.html; for port in 53 5432 8080 8443 9090; do httpd -p $port -h /tmp; done; sleep infinity'
}
for tier in web api db batch; do server {{param.ns}} $tier tier=$tier; done
server metrics scraper role=scraper
server metrics dashboard role=dashboard
server sandbox visitor role=scraper,tier=web
for namespace in {{param.ns}} metrics sandbox; do
  kubectl -n $namespace wait --for=condition=Ready pods --all
  remember namespace/$namespace .metadata.labels
done
