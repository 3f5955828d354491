set -e
kubectl run web --image=nginx:1.27 --command -- \
  sh -c 'echo Tomato soup > /usr/share/nginx/html/menu.txt; exec nginx -g "daemon off;"'
kubectl run orders --image=busybox --command -- sh -c 'trap exit TERM
  for order in 1 2 3 4 5 6 7 8; do
    case $order in 3 | 7) echo ERROR order $order was not paid ;; *) echo INFO order $order was sent ;; esac
  done
  sleep infinity & wait'
kubectl wait --for=condition=Ready pod/web pod/orders
