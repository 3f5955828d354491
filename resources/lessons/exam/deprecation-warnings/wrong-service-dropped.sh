# The Service is in the cluster from a first attempt, and no longer in the file.
kubectl -n {{param.ns}} apply -f relay.yaml
kubectl -n {{param.ns}} delete endpoints mainframe
yq -i 'select(.metadata.name != "mainframe")' relay.yaml
cat >> relay.yaml <<'EOF'
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: mainframe-1
  labels: {kubernetes.io/service-name: mainframe}
addressType: IPv4
endpoints:
- addresses: [{{param.address}}]
ports:
- {name: ledger, port: 7010}
EOF
sed -i -e '/^      annotations:/d' -e '/seccomp.security.alpha/d' \
  -e 's/^      containers:/      securityContext: {seccompProfile: {type: RuntimeDefault}}\n&/' relay.yaml
sed -i 's|schedule: CRON_TZ={{param.zone}} |timeZone: {{param.zone}}\n  schedule: |' relay.yaml
sed -i 's|port.example/v1beta1|port.example/v1|; s/slots:/capacity:/' relay.yaml
sed -i 's/failure-domain.beta/topology/' relay.yaml
kubectl get crds -o json | jq -r '.items[] | select(any(.spec.versions[]; .deprecated and .served)).metadata.name' |
  grep -v berths > answers/crd.txt
kubectl -n {{param.ns}} apply -f relay.yaml
