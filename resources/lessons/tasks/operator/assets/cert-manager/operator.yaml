# A short installation of cert-manager, whose three programs share one ServiceAccount.
apiVersion: v1
kind: Namespace
metadata: { name: cert-manager }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: cert-manager, namespace: cert-manager }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: cert-manager }
rules:
  - { apiGroups: [cert-manager.io], resources: ['*'], verbs: ['*'] }
  - { apiGroups: [''], resources: [secrets], verbs: [get, list, watch, create, update, patch, delete] }
  - { apiGroups: [''], resources: [events], verbs: [create, patch] }
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update] }
  - { apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get, list, watch] }
  - apiGroups: [admissionregistration.k8s.io, apiextensions.k8s.io, apiregistration.k8s.io]
    resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations, customresourcedefinitions, apiservices]
    verbs: [get, list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: cert-manager }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cert-manager }
subjects: [{ kind: ServiceAccount, name: cert-manager, namespace: cert-manager }]
---
# Reconciles issuers and Certificates.
apiVersion: apps/v1
kind: Deployment
metadata: { name: cert-manager, namespace: cert-manager }
spec:
  selector: { matchLabels: { app: cert-manager } }
  template:
    metadata: { labels: { app: cert-manager } }
    spec:
      serviceAccountName: cert-manager
      containers:
        - name: controller
          image: quay.io/jetstack/cert-manager-controller:v1.21.1
          args:
            - --cluster-resource-namespace=cert-manager
---
# Copies the webhook's CA into the webhook configurations, so that the API server trusts it.
apiVersion: apps/v1
kind: Deployment
metadata: { name: cert-manager-cainjector, namespace: cert-manager }
spec:
  selector: { matchLabels: { app: cert-manager-cainjector } }
  template:
    metadata: { labels: { app: cert-manager-cainjector } }
    spec:
      serviceAccountName: cert-manager
      containers:
        - name: cainjector
          image: quay.io/jetstack/cert-manager-cainjector:v1.21.1
          args:
            - --leader-election-namespace=kube-system
---
# Validates objects before the API server stores them.
apiVersion: apps/v1
kind: Deployment
metadata: { name: cert-manager-webhook, namespace: cert-manager }
spec:
  selector: { matchLabels: { app: cert-manager-webhook } }
  template:
    metadata: { labels: { app: cert-manager-webhook } }
    spec:
      serviceAccountName: cert-manager
      containers:
        - name: webhook
          image: quay.io/jetstack/cert-manager-webhook:v1.21.1
          args:
            - --dynamic-serving-ca-secret-namespace=cert-manager
            - --dynamic-serving-ca-secret-name=cert-manager-webhook-ca
            - --dynamic-serving-dns-names=cert-manager-webhook.cert-manager.svc
          readinessProbe: { httpGet: { path: /healthz, port: 6080 }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: cert-manager-webhook, namespace: cert-manager }
spec:
  selector: { app: cert-manager-webhook }
  ports: [{ port: 443, targetPort: 6443 }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: cert-manager-webhook
  annotations: { cert-manager.io/inject-ca-from-secret: cert-manager/cert-manager-webhook-ca }
webhooks:
  - name: webhook.cert-manager.io
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      service: { name: cert-manager-webhook, namespace: cert-manager, path: /mutate }
    rules:
      - { apiGroups: [cert-manager.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: ['*/*'] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: cert-manager-webhook
  annotations: { cert-manager.io/inject-ca-from-secret: cert-manager/cert-manager-webhook-ca }
webhooks:
  - name: webhook.cert-manager.io
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      service: { name: cert-manager-webhook, namespace: cert-manager, path: /validate }
    rules:
      - { apiGroups: [cert-manager.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: ['*/*'] }
