import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { differences, gnuUtf8 } from '../systems.ts'

/** The pipelines that tutorials put after kubectl. Both sides read the same saved output. */

const files = {
  'get-pods': `NAME                   READY   STATUS             RESTARTS       AGE
db-0                   1/1     Running            0              2d3h
db-1                   0/1     Pending            0              45s
job-x7k2p              0/1     Error              2              10m
web-5d9c7b8f6d-4xq9z   2/2     Running            1 (3m ago)     5h
web-5d9c7b8f6d-zl2mn   1/2     CrashLoopBackOff   12 (40s ago)   5h
`,
  'get-services': `NAME         TYPE           CLUSTER-IP     EXTERNAL-IP   PORT(S)                      AGE
db           ClusterIP      None           <none>        5432/TCP                     2d3h
edge         LoadBalancer   10.96.112.7    172.18.0.20   80:31080/TCP,443:31443/TCP   5h
kubernetes   ClusterIP      10.96.0.1      <none>        443/TCP                      9d
shop         LoadBalancer   10.96.20.130   <pending>     80:32001/TCP                 1m
web          NodePort       10.96.20.14    <none>        8080:30080/TCP               5h
`,
  'top-pods': `NAME                   CPU(cores)   MEMORY(bytes)
db-0                   25m          1210Mi
web-5d9c7b8f6d-4xq9z   130m         96Mi
web-5d9c7b8f6d-zl2mn   3m           128Mi
`,
  'describe-pod': `Name:             web-5d9c7b8f6d-4xq9z
Node:             worker-1/192.168.64.11
IP:               10.244.1.7
Containers:
  web:
    Image:          nginx:1.27.3
    Limits:
      cpu:     500m
      memory:  128Mi
    Requests:
      cpu:     100m
Events:
  Type    Reason   Age   From     Message
  ----    ------   ----  ----     -------
  Normal  Started  5h    kubelet  Started container web
`,
  'get-secret': `apiVersion: v1
data:
  password: c2VjcmV0MQ==
  username: YWRtaW4=
kind: Secret
metadata:
  creationTimestamp: "2026-01-05T10:00:00Z"
  name: login
  namespace: default
  resourceVersion: "812"
  uid: 0b6f2c1e-7d52-4a0e-9d1b-3f6c8a7e5b21
type: Opaque
`,
  'get-images': 'nginx:1.27.3 nginx:1.9.15 registry.k8s.io/coredns/coredns:v1.12.1 postgres:17-alpine nginx:1.27.3',
}

const lines = readFileSync(new URL('kubectl-lines.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')

test("pipelines over kubectl's output give the real tools' results", async () => {
  const cases = lines.map((line) => ({ script: `kubectl() { cat "$1-$2"; }; ${line}`, files }))
  const found = await differences(gnuUtf8, cases, ({ status, out, err }) => ({ status, out, err }))
  expect(found.map((each) => each.replace(/,"files":.*/, ''))).toEqual([])
})
