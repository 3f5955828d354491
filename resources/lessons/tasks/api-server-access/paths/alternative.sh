jq -n '{apiVersion: "apiserver.config.k8s.io/v1", kind: "AuthenticationConfiguration",
  anonymous: {enabled: true, conditions: [{path: ("/healthz", "/livez", "/readyz")}]}}' > /etc/kubernetes/pki/authentication.yaml
