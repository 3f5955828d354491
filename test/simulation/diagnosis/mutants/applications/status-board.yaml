# client -> board-web, which publishes what it reads from the API server and from zone-agent, under a quota.
apiVersion: v1
kind: Pod
metadata:
  name: client
  labels: { component: viewer }
  annotations:
    scalable: board-web
    proof: >-
      for page in notice services agent; do curl -fsS -m 3 -o /dev/null http://board-svc/$page || exit 1; done
spec:
  containers:
    - name: view
      image: curlimages/curl:8.11.1
      command:
        - sh
        - -c
        - while true; do for page in notice services agent; do curl -fsS -m 3 -o /dev/null http://board-svc/$page; done; sleep 10; done
      resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
---
apiVersion: v1
kind: LimitRange
metadata: { name: container-sizes }
spec:
  limits:
    - type: Container
      defaultRequest: { cpu: 20m }
      default: { memory: 64Mi }
      max: { memory: 256Mi }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: team-budget }
spec:
  hard: { pods: '12', requests.cpu: 600m, limits.memory: 2048Mi }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: board-robot }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: board-reading }
rules:
  - { apiGroups: [''], resources: [services], verbs: [list] }
  - { apiGroups: [''], resources: [configmaps], resourceNames: [daily-notice], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: robot-access }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: board-reading }
subjects: [{ kind: ServiceAccount, name: board-robot }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: daily-notice }
data: { text: All quiet }
---
apiVersion: v1
kind: Service
metadata: { name: board-svc }
spec:
  selector: { component: display }
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: agent-svc }
spec:
  selector: { component: sensor }
  ports: [{ name: readings, port: 9100, targetPort: readings, protocol: TCP }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: zone-agent }
spec:
  selector: { matchLabels: { component: sensor } }
  template:
    metadata: { labels: { component: sensor } }
    spec:
      nodeSelector: { kubernetes.io/hostname: controlplane }
      tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
      containers:
        - name: agent
          image: hashicorp/http-echo:1.0
          args: [-listen=:5600, -text=$(NODE)]
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
          ports: [{ name: readings, containerPort: 5600 }]
          startupProbe: { tcpSocket: { port: 5600 }, periodSeconds: 5 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: board-web }
spec:
  replicas: 1
  selector: { matchLabels: { component: display } }
  template:
    metadata: { labels: { component: display } }
    spec:
      serviceAccountName: board-robot
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: 2
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: In, values: [linux] }] }]
      containers:
        - name: web
          image: busybox:1.37
          command: [httpd, -f, -p, '8080', -h, /board]
          readinessProbe: { tcpSocket: { port: 8080 } }
          resources: { requests: { cpu: 50m }, limits: { memory: 96Mi } }
          volumeMounts: [{ name: board, mountPath: /board }]
        - name: collect
          image: curlimages/curl:8.11.1
          command:
            - sh
            - -c
            - |
              account=/var/run/secrets/kubernetes.io/serviceaccount
              api=https://kubernetes.default.svc/api/v1/namespaces/$NAMESPACE
              save() { page=/out/$1; shift; curl -fsS -m 3 -o $page "$@" || rm -f $page; }
              while true; do
                login="Authorization: Bearer $(cat $account/token)"
                save notice --cacert $account/ca.crt -H "$login" "$api/configmaps/$NOTICE"
                save services --cacert $account/ca.crt -H "$login" "$api/services?limit=1"
                save agent "$AGENT_URL"
                sleep 10
              done
          env:
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: NOTICE, value: daily-notice }
            - { name: AGENT_URL, value: 'http://agent-svc:9100' }
          volumeMounts: [{ name: board, mountPath: /out }]
      volumes: [{ name: board, emptyDir: {} }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: smoke-test }
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: check
          image: curlimages/curl:8.11.1
          command: [sh, -c, 'until curl -fsS -m 3 "$TARGET"; do sleep 10; done']
          env: [{ name: TARGET, value: 'http://agent-svc:9100/health' }]
