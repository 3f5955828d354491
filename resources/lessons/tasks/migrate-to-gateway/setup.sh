set -e
. /opt/orrery/lesson.sh
kubectl apply -f ingress-nginx.yaml -f gateway-api.yaml
rm ingress-nginx.yaml gateway-api.yaml
kubectl run storefront --image=hashicorp/http-echo --expose --port=80 -- -listen=:80 -text=storefront
kubectl run api --image=registry.example/shop/api:1.0 --expose --port=80
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
kubectl -n gateway-system rollout status deployment/gateway-controller
kubectl create ingress storefront --class=nginx --rule='shop.example/*=storefront:80'
kubectl create service externalname shop-dns --external-name=ingress-nginx-controller.ingress-nginx.svc.cluster.local
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: api
  annotations:
    nginx.ingress.kubernetes.io/use-regex: "true"
    nginx.ingress.kubernetes.io/rewrite-target: /$2
spec:
  ingressClassName: nginx
  rules:
    - host: shop.example
      http:
        paths:
          - path: /api(/|$)(.*)
            pathType: ImplementationSpecific
            backend: { service: { name: api, port: { number: 80 } } }
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: orrery }
spec: { controllerName: orrery.example/gateway-controller }
EOF
old=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
eventually curl -f -m 1 -H Host:shop.example "$old/api/orders"
eventually curl -f -m 1 -H Host:shop.example "$old/"
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: { name: customers }
spec:
  containers:
    - name: customers
      image: nicolaka/netshoot
      command:
        - bash
        - -c
        - |
          # Three customers take turns. Each looks the name up every 30 seconds, at a different moment.
          for ((second = 0; ; second++)); do
            n=$((second % 3 + 1))
            if ((second < 3 || second % 30 == (n - 1) * 10)); then
              read -r found _ <<< "$(getent hosts shop-dns)"
              [ "$found" = "${address[n]}" ] || echo "customer $n uses ${found:-no address}"
              address[n]=$found
            fi
            if ((second % 2)); then path=/api/orders want=orders; else path=/cart want=storefront; fi
            [ "$(curl -s -m 1 -H Host:shop.example "http://${address[n]}$path")" = $want ] ||
              echo "LOST: customer $n, GET $path from ${address[n]:-no address}"
            sleep 1
          done
EOF
eventually prints 'customer 3 uses [0-9]' kubectl logs customers
remember pod/customers .metadata.uid
