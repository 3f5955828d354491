goal: Give the container `nginx` of Deployment `<name>` 120 seconds in total to open TCP port 80, before its liveness probe applies. Test the port every 5 seconds.
command: kubectl patch
level: 3
minutes: 2
topics: [cka/self-healing, ckad/probes]
view: nodes
setup: |-
  kubectl create deployment <name> --image=nginx:1.27 --dry-run=client -o json |
    jq '.spec.template.spec.containers[0].livenessProbe = {tcpSocket: {port: 80}}' | create
check: conforms deployment/<name> 'must(main.livenessProbe; "has lost its liveness probe"), (probe("startupProbe") | must(.; "has no probe for its start"), within("its probe"; want("the TCP port"; .tcpSocket.port; 80), want(.tcpSocket.host; null), want(.periodSeconds; 5), want("a time limit in seconds of"; (.initialDelaySeconds // 0) + .periodSeconds * .failureThreshold; 120)))'
manifest: |-
  spec:
    template:
      spec:
        containers:
        - name: nginx
          startupProbe:
            tcpSocket:
              port: 80
            periodSeconds: 5
            failureThreshold: 24
answer: kubectl patch deploy <name> --patch-file <manifest>
note: The limit is `periodSeconds` times `failureThreshold`. The other probes wait until the startup probe has passed.
alternative: |-
  sed 's/failureThreshold: 24/failureThreshold: 22\n          initialDelaySeconds: 10/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: |-
  sed 's/failureThreshold: 24/timeoutSeconds: 120/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
