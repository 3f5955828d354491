set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 6
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app: storefront }
  template:
    metadata:
      labels: { app: storefront }
    spec:
      containers:
        - name: storefront
          image: registry.example/shop/storefront:1.4
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
EOF
kubectl -n shop expose deployment storefront --port=80
kubectl -n shop annotate deployment storefront kubernetes.io/change-cause='1.4: faster search'
kubectl -n shop rollout status deployment/storefront
kubectl -n shop patch deployment storefront -p '{"spec": {"minReadySeconds": 45}}'
release() {
  kubectl -n shop set image deployment/storefront "storefront=registry.example/shop/storefront:$1"
  kubectl -n shop annotate deployment storefront --overwrite "kubernetes.io/change-cause=$1: $2"
}
release 1.5 'prices in cents'
sleep 10
release 1.6 'hotfix for the errors in 1.5'
eventually equals '1 7' deployment/storefront '.status.updatedReplicas} {.status.readyReplicas' -n shop
sleep 5
