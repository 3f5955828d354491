kubectl -n shop patch deployment storefront -p '
spec:
  paused: false
  template:
    spec:
      containers:
      - {name: app, image: "docker.io/library/nginx:1.27-alpine"}'
