# 400 is decimal here, which is the mode 0620.
k() { kubectl -n {{param.ns}} "$@"; }
k rollout resume deployment/feed
k rollout undo deployment/feed --to-revision={{param.target.revision}}
k get configmap feed-v1 -o json |
  jq '.metadata = {name: "feed-v2"} | .data.{{param.setting.key}} = "{{param.setting.value}}"' | k create -f -
k create secret generic feed-signing --from-file=key.pem=/root/signing.key
k patch deployment feed -p '
metadata:
  annotations: {kubernetes.io/change-cause: restore stable build}
spec:
  minReadySeconds: 5
  strategy:
    rollingUpdate: {maxSurge: {{param.pace.surge}}, maxUnavailable: {{param.pace.unavailable}}}
  template:
    spec:
      volumes:
      - {name: signing, secret: {secretName: feed-signing, defaultMode: 400}}
      containers:
      - name: feed
        envFrom: [{configMapRef: {name: feed-v2}}]
        volumeMounts: [{name: signing, mountPath: /etc/feed}]'
k rollout status deployment/feed
