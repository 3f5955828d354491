new_web() {
  kubectl delete deployments,replicasets,pods -l app=web
  eventually nothing_left
  kubectl create deployment web --image=nginx
  eventually rolled_out deployment/web 1
  sleep 2
}

nothing_left() {
  saying 'Still there: \([.items[].kind] | words)' satisfies deployments,replicasets,pods '.items == []' -l app=web
}
