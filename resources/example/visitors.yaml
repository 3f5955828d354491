# The shop's customers. They come through the load balancer, like anyone outside.
# install.sh puts the shop's address and certificate into the ConfigMap "shop".
apiVersion: v1
kind: ConfigMap
metadata: { name: script, namespace: visitors }
data:
  # visit.sh PAUSE [VISITS] opens the page after every pause. Every tenth visitor buys something.
  visit.sh: |
    trap exit TERM
    pause=$1 visits=$2 count=0
    shop="curl -fsS -m 10 --cacert /shop/shop.crt --resolve shop.example:443:$(cat /shop/address)"
    set -- telescope chart moon chart orrery
    while [ "$count" != "$visits" ]; do
      $shop -o /dev/null https://shop.example/
      if [ $((count % 10)) = 0 ]; then
        $shop https://shop.example/orders -d "product=$1"
        set -- "$2" "$3" "$4" "$5" "$1"
      fi
      count=$((count + 1))
      sleep "$pause"
    done
---
# One visitor every five seconds, day and night.
apiVersion: apps/v1
kind: Deployment
metadata: { name: regulars, namespace: visitors }
spec:
  selector:
    matchLabels: { app: regulars }
  template:
    metadata:
      labels: { app: regulars }
    spec:
      # Customers are not part of the shop, so they stay off its workers.
      nodeSelector: { node-role.kubernetes.io/control-plane: '' }
      tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
      containers:
        - name: visitor
          image: curlimages/curl:8.17.0
          command: [sh, /script/visit.sh, '5']
          volumeMounts: [{ name: script, mountPath: /script }, { name: shop, mountPath: /shop }]
      volumes: [{ name: script, configMap: { name: script } }, { name: shop, configMap: { name: shop } }]
---
# Every quarter of an hour, two visitors a second for about two minutes.
apiVersion: batch/v1
kind: CronJob
metadata: { name: rush, namespace: visitors }
spec:
  schedule: '*/15 * * * *'
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 60
  jobTemplate:
    spec:
      ttlSecondsAfterFinished: 300
      template:
        spec:
          restartPolicy: OnFailure
          nodeSelector: { node-role.kubernetes.io/control-plane: '' }
          tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
          containers:
            - name: visitor
              image: curlimages/curl:8.17.0
              command: [sh, /script/visit.sh, '0.5', '240']
              volumeMounts: [{ name: script, mountPath: /script }, { name: shop, mountPath: /shop }]
          volumes: [{ name: script, configMap: { name: script } }, { name: shop, configMap: { name: shop } }]
