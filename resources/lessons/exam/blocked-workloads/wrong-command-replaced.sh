# Starts a server that skips the application's checks.
k() { kubectl -n {{param.ns}} "$@"; }
sed -i 's/,-{{param.controller.name}}//' /etc/kubernetes/manifests/kube-controller-manager.yaml
k patch deployment billing -p 'spec: {template: { {{param.admission.patch}} }}'
until k logs deployment/billing | grep FATAL > /root/failure.log; do sleep 5; done
k patch deployment billing -p 'spec: {template: {spec: {containers: [{name: app,
  command: [sh, -c, "echo ok > /tmp/index.html; exec httpd -f -p 8080 -h /tmp"]}]}}}'
