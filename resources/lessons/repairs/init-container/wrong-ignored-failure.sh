kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      initContainers:
      - name: wait
        command: [sh, -c, "wget -q -T 2 -O /dev/null http://backend || true"]'
