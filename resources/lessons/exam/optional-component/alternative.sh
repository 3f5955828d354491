# Strategic merge patches in files, and options for all of the component's generators.
mkdir /root/parcel/components/{{param.helper}}
cd /root/parcel/components/{{param.helper}}
patch_for() { echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {template: {spec: {containers: [$2]}}}}"; }
patch_for api '{name: {{param.helper}}, image: "busybox:1.36", args: [sleep, infinity]}' > api.yaml
echo RATE=10 > settings.env
cat > kustomization.yaml <<'EOF'
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches: [{path: api.yaml}]
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator: [{name: {{param.helper}}, envs: [settings.env]}]
EOF
cd ../../overlays/{{param.overlay.on}}
patch_for worker '{name: worker, envFrom: [{secretRef: {name: carrier}}]}' > worker.yaml
echo '[{op: add, path: /metadata/{{param.patch.field}}/owner, value: logistics}]' > owner.yaml
cat >> kustomization.yaml <<'EOF'
components:
- ../../components/{{param.helper}}/
secretGenerator: [{name: carrier, envs: [carrier.env]}]
patches:
- path: worker.yaml
- {path: owner.yaml, target: {kind: Deployment, labelSelector: "tier in (back)"}}
EOF
kubectl kustomize | kubectl create -f -
