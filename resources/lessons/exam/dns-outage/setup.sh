set -e
. /opt/orrery/lesson.sh
ssh node01 "sed -i 's|^{{param.kubelet.good}}|{{param.kubelet.bad}}|' /var/lib/kubelet/config.yaml
  systemctl restart kubelet"
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create deployment relay --image=nginx
kubectl -n {{param.ns}} expose deployment relay --port=80
kubectl -n {{param.ns}} create deployment sender --image=busybox -- sleep infinity
kubectl create namespace datacenter
kubectl -n datacenter create -f - <<EOF
apiVersion: v1
kind: ConfigMap
metadata: {name: nameserver}
data:
  Corefile: |
    {{param.zone.name}}:53 {
        hosts {
            192.0.2.31 mail.{{param.zone.name}}
            192.0.2.32 files.{{param.zone.name}}
        }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: nameserver}
spec:
  selector: {matchLabels: {app: nameserver}}
  template:
    metadata: {labels: {app: nameserver}}
    spec:
      volumes: [{name: config, configMap: {name: nameserver}}]
      containers:
      - name: coredns
        image: $(field deployment/coredns '.spec.template.spec.containers[0].image' -n kube-system)
        args: [-conf, /etc/coredns/Corefile]
        volumeMounts: [{name: config, mountPath: /etc/coredns}]
---
apiVersion: v1
kind: Service
metadata: {name: nameserver}
spec:
  clusterIP: {{param.zone.server}}
  selector: {app: nameserver}
  ports: [{name: udp, port: 53, protocol: UDP}, {name: tcp, port: 53}]
EOF
kubectl -n {{param.ns}} rollout status deployment/sender
kubectl -n datacenter rollout status deployment/nameserver
remember deployment/sender .spec.template.spec -n {{param.ns}}
kubectl -n kube-system get service kube-dns -o yaml |
  sed '/^spec:/,$s|{{param.service.good}}|{{param.service.bad}}|' | kubectl replace -f -
kubectl -n kube-system get {{param.server.object}} -o yaml |
  sed 's|{{param.server.good}}|{{param.server.bad}}|' | kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-dns
