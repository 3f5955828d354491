set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxSurge: 0, maxUnavailable: 100% }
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
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          livenessProbe: { httpGet: { path: /healthz, port: http } }
EOF
kubectl -n shop expose deployment storefront --port=80
kubectl -n shop create serviceaccount rotate
kubectl -n shop create role rotate --verb=get,patch --resource=deployments --resource-name=storefront
kubectl -n shop create rolebinding rotate --role=rotate --serviceaccount=shop:rotate
eventually responds storefront 80 -n shop
kubectl -n shop apply -f - <<EOF
apiVersion: batch/v1
kind: CronJob
metadata: { name: rotate }
spec:
  schedule: '* * * * *'
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        spec:
          serviceAccountName: rotate
          restartPolicy: Never
          containers:
            - name: restart
              image: bitnami/kubectl
              command: [kubectl, rollout, restart, deployment/storefront]
EOF
remember cronjob/rotate '.spec.schedule} {.spec.suspend} {.spec.jobTemplate' -n shop
# Start 50 seconds into a cycle, so that every attempt meets its first restart equally soon.
eventually prints . field cronjob/rotate .status.lastSuccessfulTime -n shop
sleep $((50 - 10#$(date +%S)))
