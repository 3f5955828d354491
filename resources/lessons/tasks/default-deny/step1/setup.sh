set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl create namespace partner
for name in web db; do eventually kubectl -n shop run $name --image=nginx --port=80 --expose; done
for name in payments stranger; do eventually kubectl -n partner run $name --image=nginx --port=80 --expose; done
for name in web payments; do eventually kubectl run $name --image=nginx; done
kubectl -n partner run dropbox --image=hashicorp/http-echo --port=53 --expose -- -listen=:53 -text=received
for namespace in shop partner default; do kubectl -n $namespace wait --for=condition=Ready pods --all --timeout=120s; done
eventually kubectl -n shop exec web -- curl -f -m 1 dropbox.partner:53
