# The container ends after an hour.
cd /root/parcel
mkdir components/{{param.helper}}
cat > components/{{param.helper}}/kustomization.yaml <<'EOF'
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: Deployment, name: api}
  patch: |
    - op: add
      path: /spec/template/spec/containers/-
      value: {name: {{param.helper}}, image: busybox, command: [sleep, '3600']}
configMapGenerator:
- {name: {{param.helper}}, literals: [RATE=10], options: {disableNameSuffixHash: true}}
EOF
cat >> overlays/{{param.overlay.on}}/kustomization.yaml <<'EOF'
components: [../../components/{{param.helper}}]
secretGenerator:
- {name: carrier, envs: [carrier.env]}
patches:
- target: {kind: Deployment, name: worker}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/envFrom, value: [{secretRef: {name: carrier}}]}
- target: {kind: Deployment, labelSelector: tier=back}
  patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any, {{param.patch.field}}: {owner: logistics}}
EOF
kubectl apply -k overlays/{{param.overlay.on}}
