# client -> ledger (Redis) <- teller, auditor. The password of the Secret is repeated in URLs, in a variable and a ConfigMap.
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations:
    scalable: teller
    passwords: Zq7plumTrombone41
    proof: >-
      timeout 3 redis-cli -h ledger del paid audited >/dev/null && sleep 12 &&
      timeout 3 redis-cli -h ledger exists paid audited | grep -qx 2
spec:
  containers:
    - name: customer
      image: redis:8
      command: [sh, -c, 'while true; do timeout 3 redis-cli -h ledger get paid; sleep 10; done']
      env: [{ name: REDISCLI_AUTH, value: Zq7plumTrombone41 }]
---
apiVersion: v1
kind: Secret
metadata: { name: ledger-login }
stringData: { password: Zq7plumTrombone41 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: audit-settings }
data: { LEDGER_URL: 'redis://default:Zq7plumTrombone41@ledger:6379/0' }
---
apiVersion: v1
kind: Service
metadata: { name: ledger }
spec:
  selector: { part: books }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ledger }
spec:
  selector: { matchLabels: { part: books } }
  template:
    metadata: { labels: { part: books } }
    spec:
      containers:
        - name: redis
          image: redis:8
          args: [redis-server, --requirepass, $(PASSWORD)]
          env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: ledger-login, key: password } } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: teller }
spec:
  selector: { matchLabels: { part: desk } }
  template:
    metadata: { labels: { part: desk } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: pay
          image: redis:8
          command: [sh, -c, 'while timeout 3 redis-cli -u "$LEDGER_URL" set paid 1 | grep OK; do sleep 8; done; echo "error: cannot use $LEDGER_URL"; exit 1']
          env: [{ name: LEDGER_URL, value: 'redis://default:Zq7plumTrombone41@ledger:6379/0' }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: auditor }
spec:
  selector: { matchLabels: { part: audit } }
  template:
    metadata: { labels: { part: audit } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: audit
          image: redis:8
          command: [sh, -c, 'while timeout 3 redis-cli -u "$LEDGER_URL" set audited 1 | grep OK; do sleep 8; done; echo "error: cannot use $LEDGER_URL"; exit 1']
          envFrom: [{ configMapRef: { name: audit-settings } }]
