k() { kubectl -n {{param.ns}} "$@"; }
# A paused Deployment cannot be rolled back.
k rollout resume deployment/feed
k rollout undo deployment/feed --to-revision={{param.target.revision}}

# An immutable ConfigMap cannot be edited, so the new values get a new name.
k get configmap feed-v1 -o json |
  jq '.metadata = {name: "feed-v2"} | .data.{{param.setting.key}} = "{{param.setting.value}}"' | k create -f -
{{#hard}}
k create secret generic feed-signing --from-file=key.pem=/root/signing.key
{{/hard}}

k patch deployment feed -p '
{{#hard}}
metadata:
  annotations: {kubernetes.io/change-cause: restore stable build}
{{/hard}}
spec:
  minReadySeconds: 5
  strategy:
    rollingUpdate: {maxSurge: {{param.pace.surge}}, maxUnavailable: {{param.pace.unavailable}}}
  template:
    spec:
{{#hard}}
      volumes:
      - {name: signing, secret: {secretName: feed-signing, defaultMode: 256}}
{{/hard}}
      containers:
      - name: feed
        envFrom: [{configMapRef: {name: feed-v2}}]{{#hard}}
        volumeMounts: [{name: signing, mountPath: /etc/feed}]{{/hard}}'
k rollout status deployment/feed
