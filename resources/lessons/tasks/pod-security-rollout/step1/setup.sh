set -e
. /opt/orrery/lesson.sh
mkdir -p /var/log/kubernetes
cat > /etc/kubernetes/pki/audit-policy.yaml <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - {level: Metadata, verbs: [create], resources: [{group: "", resources: [pods]}]}
EOF
yq -i '.spec.containers[0].command += ["--audit-policy-file=/etc/kubernetes/pki/audit-policy.yaml",
    "--audit-log-path=/var/log/kubernetes/audit.log", "--audit-log-maxsize=2", "--audit-log-maxbackup=1"]
  | .spec.containers[0].volumeMounts += [{"name": "audit", "mountPath": "/var/log/kubernetes"}]
  | .spec.volumes += [{"name": "audit", "hostPath": {"path": "/var/log/kubernetes"}}]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
audited() { kubectl run probe --image=nginx --dry-run=server && test -s /var/log/kubernetes/audit.log; }
eventually audited
for namespace in shop reports monitoring; do kubectl create namespace $namespace; done
deploy() {
  kubectl -n "$1" create deployment "$2" --image=nginx --dry-run=client -o json | jq ".spec.template.spec |= ($3)" | kubectl create -f -
}
deploy shop web .
deploy reports exporter '.hostPID = true'
deploy monitoring log-agent '.volumes = [{name: "logs", hostPath: {path: "/var/log"}}]
  | .containers[0].volumeMounts = [{name: "logs", mountPath: "/host/log", readOnly: true}]'
for namespace in shop reports monitoring; do
  kubectl -n $namespace wait --for=condition=Available deployments --all --timeout=180s
done
