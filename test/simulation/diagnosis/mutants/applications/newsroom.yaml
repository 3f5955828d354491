# client -> edge-proxy (nginx) -> page-server (static pages) and comment-api -> spam-filter, behind NetworkPolicies.
apiVersion: v1
kind: Pod
metadata:
  name: client
  labels: { role: reader }
  annotations:
    scalable: spam-filter
    proof: >-
      curl -fsS -m 3 http://news-site/articles/today.html | grep -q . &&
      curl -fsS -m 3 -d hello http://news-site/api/echo | grep -q hello
spec:
  containers:
    - name: read
      image: curlimages/curl:8.11.1
      command:
        - sh
        - -c
        - |
          while true; do
            curl -fsS -m 3 -o /dev/null http://news-site/articles/today.html
            curl -fsS -m 3 -o /dev/null -d hello http://news-site/api/echo
            sleep 10
          done
---
apiVersion: v1
kind: ConfigMap
metadata: { name: edge-routes }
data:
  site.conf: |
    server {
      listen 8088;
      location = /ping { return 204; }
      location /articles/ { proxy_pass http://pages-svc:8100/; }
      location /api/ { proxy_pass http://comments-svc:8200; }
    }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: article-drafts }
data: { lead.txt: Bridge reopens }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: edge-traffic }
spec:
  podSelector: { matchLabels: { role: gateway } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{ podSelector: { matchLabels: { role: reader } } }]
      ports: [{ port: public }]
  egress:
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
      ports: [{ protocol: UDP, port: 53 }]
    - to:
        - podSelector:
            matchExpressions: [{ key: role, operator: In, values: [articles, discussion] }]
      ports: [{ port: 8001 }, { port: 9898 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: backends-closed }
spec:
  podSelector: { matchLabels: { zone: private } }
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: backends-open }
spec:
  podSelector: { matchLabels: { zone: private } }
  ingress:
    - from: [{ podSelector: { matchLabels: { role: gateway } } }]
      ports: [{ port: 8001 }, { port: 9898 }]
    - from: [{ podSelector: { matchLabels: { role: discussion } } }]
      ports: [{ port: 9797 }]
---
apiVersion: v1
kind: Service
metadata: { name: news-site }
spec:
  selector: { role: gateway }
  ports: [{ name: web, port: 80, targetPort: public }]
---
apiVersion: v1
kind: Service
metadata: { name: pages-svc }
spec:
  selector: { role: articles }
  ports: [{ port: 8100, targetPort: 8001 }]
---
apiVersion: v1
kind: Service
metadata: { name: comments-svc }
spec:
  selector: { role: discussion, zone: private }
  ports: [{ port: 8200, targetPort: rest }]
---
apiVersion: v1
kind: Service
metadata: { name: filter-svc }
spec:
  selector: { role: moderation }
  ports: [{ port: 9797 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: page-server }
spec:
  selector: { matchLabels: { role: articles } }
  template:
    metadata: { labels: { role: articles, zone: private } }
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
        - name: publish
          image: busybox:1.37
          command: [cp, /drafts/lead.txt, /site/today.html]
          volumeMounts: [{ name: drafts, mountPath: /drafts }, { name: site, mountPath: /site }]
      containers:
        - name: files
          image: busybox:1.37
          command: [httpd, -f, -p, '8001', -h, /www]
          readinessProbe: { httpGet: { path: /today.html, port: 8001 } }
          volumeMounts: [{ name: site, mountPath: /www, readOnly: true }]
      volumes:
        - { name: drafts, configMap: { name: article-drafts } }
        - { name: site, emptyDir: {} }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: comment-api }
spec:
  selector: { matchLabels: { role: discussion } }
  template:
    metadata: { labels: { role: discussion, zone: private } }
    spec:
      containers:
        - name: api
          image: ghcr.io/stefanprodan/podinfo:6.7.1
          env: [{ name: PODINFO_BACKEND_URL, value: 'http://filter-svc:9797/api/echo' }]
          ports: [{ name: rest, containerPort: 9898 }]
          livenessProbe: { httpGet: { path: /healthz, port: rest } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: spam-filter }
spec:
  replicas: 1
  selector: { matchLabels: { role: moderation } }
  template:
    metadata: { labels: { role: moderation, zone: private } }
    spec:
      containers:
        - name: filter
          image: ghcr.io/stefanprodan/podinfo:6.7.1
          command: [./podinfo, --port=9797]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: edge-proxy }
spec:
  selector: { matchLabels: { role: gateway } }
  template:
    metadata: { labels: { role: gateway } }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{ name: public, containerPort: 8088 }]
          readinessProbe: { httpGet: { path: /ping, port: public } }
          volumeMounts: [{ name: routes, mountPath: /etc/nginx/conf.d }]
      volumes:
        - name: routes
          configMap: { name: edge-routes, items: [{ key: site.conf, path: default.conf }] }
