# A new account of the same name invalidates every token of the old one.
kubectl -n {{param.ns}} create serviceaccount courier
kubectl -n {{param.ns}} patch serviceaccount courier -p 'automountServiceAccountToken: false'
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
kubectl -n {{param.ns}} patch deployment watcher -p 'spec: {template: {spec: {automountServiceAccountToken: true}}}'
kubectl -n {{param.ns}} create token deployer --duration={{param.hours}}h > answers/deployer.token
kubectl -n {{param.ns}} delete serviceaccount deployer
kubectl -n {{param.ns}} create serviceaccount deployer
