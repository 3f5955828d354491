kubectl -n shop run stand-in --image=busybox -- \
  sh -c 'echo "open for orders" > /tmp/index.html; exec httpd -f -p 80 -h /tmp'
kubectl -n shop set selector service storefront run=stand-in
