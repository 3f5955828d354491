# The binding of house-rules names the ConfigMap that holds the limit.
sed -i 's/replicas: 6/replicas: {{param.most}}/; s/image: nginx/&:1.27/' wiki.yaml
sed -i 's/^  name: wiki/&\n  labels: {{{param.label}}: docs}/' wiki.yaml
kubectl -n {{param.ns}} apply -f wiki.yaml
# forum is older than the policies. Any update of it must meet them, so it needs the label first.
kubectl -n {{param.ns}} label deployment forum {{param.label}}=docs
kubectl -n {{param.ns}} set resources deployment forum --limits=memory=192Mi
echo service-rules > answers/policy.txt
for user in imani tomas wen; do
  if kubectl -n governance auth can-i update configmap/ceilings --as=$user; then echo $user > answers/user.txt; fi
done
{{#hard}}
# A policy can have several bindings, each with its own scope and action.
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
{{/hard}}
