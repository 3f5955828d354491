kubectl -n {{param.ns}} create serviceaccount courier
kubectl -n {{param.ns}} patch serviceaccount courier -p 'automountServiceAccountToken: false'
# A projected token does not depend on automounting.
kubectl -n {{param.ns}} patch deployment courier -p '
spec:
  template:
    spec:
      serviceAccountName: courier
      containers:
      - name: courier
        volumeMounts: [{name: partner, mountPath: /var/run/partner}]
      volumes:
      - name: partner
        projected:
          sources:
          - serviceAccountToken: {path: token, audience: {{param.audience}}, expirationSeconds: {{param.life.seconds}}}'
# The setting of a pod overrides that of its account.
kubectl -n {{param.ns}} patch deployment watcher -p 'spec: {template: {spec: {automountServiceAccountToken: true}}}'
kubectl -n {{param.ns}} create token deployer --duration={{param.hours}}h > answers/deployer.token
{{#hard}}
# An annotation names the account of a token Secret. The token is valid while the Secret exists.
kubectl -n {{param.ns}} delete secret pipeline-b
{{/hard}}
