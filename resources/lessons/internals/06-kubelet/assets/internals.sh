new_web() {
  kubectl delete pod web --ignore-not-found
  kubectl run web --image=nginx
  eventually ready pod/web
  sleep 3
}

sandbox() { ssh node01 crictl pods -q --name web --state ready; }
