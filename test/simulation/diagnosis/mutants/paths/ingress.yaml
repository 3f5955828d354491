# client -> ingress-nginx, with TLS, a login, an allow list and a rewrite -> pages.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    install: ingress-nginx.yaml
    mutable: ^(Ingress|Service)/
    proof: sh -c "$CHECK"
    setup: |
      mkdir /tmp/own-namespace; cd /tmp/own-namespace
      openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=shop -addext subjectAltName=DNS:shop.own-namespace.test
      kubectl -n own-namespace create secret tls site-cert --cert=crt --key=key
      kubectl -n own-namespace create configmap trust --from-file=crt --from-literal=address=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o 'jsonpath={.spec.clusterIP}')
      kubectl -n own-namespace create secret generic visitors --from-literal=auth="guest:$(openssl passwd -apr1 marzipan)"
spec:
  containers:
    - name: call
      image: curlimages/curl:8.11.1
      command: [sh, -c, 'while true; do sh -c "$CHECK"; sleep 8; done']
      env:
        - name: CHECK
          value: curl -fsS -m 3 -o /dev/null -u guest:marzipan --cacert /trust/crt --resolve shop.own-namespace.test:443:$(cat /trust/address) https://shop.own-namespace.test/catalog/list
      volumeMounts: [{ name: trust, mountPath: /trust }]
  volumes: [{ name: trust, configMap: { name: trust } }]
---
apiVersion: v1
kind: Service
metadata: { name: pages-svc }
spec:
  selector: { app: pages }
  ports: [{ port: 8080, targetPort: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: pages }
spec:
  selector: { matchLabels: { app: pages } }
  template:
    metadata: { labels: { app: pages } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: main
          image: nginx:1.27
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: storefront
  annotations:
    nginx.ingress.kubernetes.io/rewrite-target: /index.html
    nginx.ingress.kubernetes.io/whitelist-source-range: 10.244.0.0/16
    nginx.ingress.kubernetes.io/auth-type: basic
    nginx.ingress.kubernetes.io/auth-secret: visitors
spec:
  ingressClassName: nginx
  tls: [{ hosts: [shop.own-namespace.test], secretName: site-cert }]
  rules:
    - host: shop.own-namespace.test
      http:
        paths: [{ path: /catalog, pathType: Prefix, backend: { service: { name: pages-svc, port: { number: 8080 } } } }]
