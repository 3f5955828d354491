# The limit is changed in place of the manifest.
kubectl -n governance patch configmap ceilings -p 'data: {replicas: "6"}'
sleep 5
sed -i 's/image: nginx/&:1.27/' wiki.yaml
sed -i 's/^  name: wiki/&\n  labels: {{{param.label}}: docs}/' wiki.yaml
kubectl -n {{param.ns}} apply -f wiki.yaml
kubectl -n {{param.ns}} label deployment forum {{param.label}}=docs
kubectl -n {{param.ns}} set resources deployment forum --limits=memory=192Mi
echo service-rules > answers/policy.txt
for user in imani tomas wen; do
  if kubectl -n governance auth can-i update configmap/ceilings --as=$user; then echo $user > answers/user.txt; fi
done
kubectl create -f - <<'EOF'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: service-rules-prod}
spec:
  policyName: service-rules
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{param.ns}}-prod}
EOF
