# client -> a Gateway, with a header match and a rewrite -> pages. The spare listener keeps the Gateway's address.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    install: gateway-api.yaml
    mutable: ^HTTPRoute/|^Gateway/.*listeners\[0\]
    proof: sh -c "$CHECK"
    setup: |
      kubectl -n own-namespace apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: { name: own-namespace }
      spec: { controllerName: orrery.example/gateway-controller }
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: { name: entrance }
      spec:
        gatewayClassName: own-namespace
        listeners: [{ name: plain, protocol: HTTP, port: 80, hostname: '*.own-namespace.test' }, { name: spare, protocol: HTTP, port: 8000 }]
      END
      kubectl -n own-namespace wait --for=condition=Programmed gateway/entrance --timeout=2m
      kubectl -n own-namespace create configmap address --from-literal=ADDRESS=$(kubectl -n own-namespace get gateway entrance -o 'jsonpath={.status.addresses[0].value}')
spec:
  containers:
    - name: call
      image: curlimages/curl:8.11.1
      command: [sh, -c, 'while true; do sh -c "$CHECK"; sleep 8; done']
      env:
        - name: CHECK
          value: curl -fsS -m 3 -o /dev/null -H Host:shop.own-namespace.test -H Tier:gold http://$ADDRESS/catalog/list
      envFrom: [{ configMapRef: { name: address } }]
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
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: entrance }
spec:
  gatewayClassName: own-namespace
  listeners:
    [
      { name: plain, protocol: HTTP, port: 80, hostname: '*.own-namespace.test' },
      { name: spare, protocol: HTTP, port: 8000 },
    ]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: storefront }
spec:
  parentRefs: [{ name: entrance, sectionName: plain }]
  hostnames: [shop.own-namespace.test]
  rules:
    - matches: [{ path: { value: /catalog }, headers: [{ name: tier, value: gold }] }]
      filters: [{ type: URLRewrite, urlRewrite: { path: { type: ReplaceFullPath, replaceFullPath: /index.html } } }]
      backendRefs: [{ name: pages-svc, port: 8080 }]
