set -e
kubeadm kubeconfig user --client-name helpdesk > /root/helpdesk.conf
cp /root/helpdesk.conf /opt/orrery/helpdesk.conf
cat > /root/helpdesk.yaml <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: helpdesk
rules:
- apiGroups: [""]
  resources: [users, groups, serviceaccounts]
  verbs: [impersonate]
EOF
kubectl apply -f /root/helpdesk.yaml
kubectl create clusterrolebinding helpdesk --clusterrole=helpdesk --user=helpdesk
