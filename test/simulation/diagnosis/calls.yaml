apiVersion: v1
kind: ConfigMap
metadata: { name: addresses }
data: { url: 'http://api:80/' }
---
apiVersion: v1
kind: Pod
metadata: { name: api, labels: { app: api } }
spec:
  containers:
    - name: main
      image: busybox
      command: [sh, -c, 'mkdir /www; echo ok > /www/index.html; httpd -f -p 8000 -h /www']
---
apiVersion: v1
kind: Service
metadata: { name: api }
spec: { selector: { app: api }, ports: [{ port: 80, targetPort: 8000 }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: admit-web }
spec:
  podSelector: { matchLabels: { app: api } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: web } } }], ports: [{ port: 8000 }] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: curlimages/curl
          env: [{ name: URL, valueFrom: { configMapKeyRef: { name: addresses, key: url } } }]
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              while true; do
                curl -fsS -m 2 "$URL"
                curl -fsS -m 2 -o /dev/null --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
                  "https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/$(cat namespace)/configmaps/addresses"
                sleep 8
              done
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader }
rules: [{ apiGroups: [''], resources: [configmaps], verbs: [get] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ kind: ServiceAccount, name: default }]
