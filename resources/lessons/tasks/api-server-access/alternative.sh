kubectl patch clusterrolebinding wallboard -p '{"subjects": [{"kind": "User", "name": "wallboard"}]}'
: > /etc/kubernetes/pki/tokens.csv
jq -n '{apiVersion: "apiserver.config.k8s.io/v1", kind: "AuthenticationConfiguration",
  anonymous: {enabled: true, conditions: [{path: ("/healthz", "/livez", "/readyz")}]}}' > /etc/kubernetes/pki/authn.json
yq -i '.spec.containers[0].command += ["--authentication-config=/etc/kubernetes/pki/authn.json"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
