export interface Step {
  readonly name: string
  readonly script: string
  /** A part of the output, which shows that the step did its work. */
  readonly shows: string
}

const pod = (name: string, options: string): string =>
  `kubectl run ${name} ${options}; kubectl wait --for=condition=Ready pod/${name} --timeout=300s`

export const seededSteps: readonly Step[] = [
  {
    name: 'rollout',
    script: `kubectl create deployment web --image=nginx:1.27 --replicas=30; kubectl expose deployment web --port=80
      kubectl rollout status deployment/web; kubectl set image deployment/web nginx=nginx:1.28
      kubectl rollout status deployment/web | tail -1; kubectl get pods -o wide`,
    shows: 'successfully rolled out',
  },
  {
    name: 'service',
    script: `${pod('client', '--image=busybox -- sleep 9999')}; kubectl exec client -- wget -qO- web`,
    shows: 'Welcome to nginx',
  },
  {
    name: 'failures',
    script: `kubectl run crash --image=busybox -- false; kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- date
      kubectl patch cronjob tick -p '{"spec":{"timeZone":"Asia/Kolkata"}}'
      kubectl drain worker-1 --ignore-daemonsets --force | tail -1; sleep 90; kubectl get jobs; kubectl top nodes`,
    shows: 'node/worker-1 drained',
  },
  {
    name: 'credentials',
    script: `openssl req -new -newkey rsa:2048 -nodes -keyout key -subj /CN=reader 2>/dev/null
      token=$(kubectl create token default); echo $token
      curl -sk -H "Authorization: Bearer $token" https://localhost:6443/api/v1/pods`,
    shows: 'system:serviceaccount:default:default',
  },
  {
    name: 'Helm',
    script: 'helm create chart; helm package chart; helm install shop chart-0.1.0.tgz --wait; helm list',
    shows: 'STATUS: deployed',
  },
  {
    name: 'docker build',
    script: `mkdir app; printf 'FROM busybox\\nRUN expr 6 + 36 > /answer\\n' > app/Dockerfile
      docker build -q -t app app; docker save app | gzip | docker load; docker run --rm app cat /answer`,
    shows: '\n42\n',
  },
  {
    name: 'Python',
    script: `${pod('python', '--image=python:3.13 -- sleep 9999')}
      kubectl exec python -- python -c 'import json; print(json.dumps({"n": 2 ** 70, "x": 1 / 3}))'`,
    shows: '1180591620717411303424',
  },
  {
    name: 'lazily loaded commands',
    script: `kubectl create configmap a --from-literal=k=v -o yaml | sed 's/k: v/k: w/' | kubectl apply -f -
      kubectl describe deployment web; kubectl explain pod.spec.nodeName; kubectl get nodes --sort-by=.metadata.uid`,
    shows: 'configmap/a configured',
  },
  { name: 'invalid JSON', script: `echo '{"kind": ]}' | kubectl apply -f -`, shows: 'json: offset 10' },
]

/** Their virtual duration depends on the host's speed or stack, so only their output is compared. */
export const engineSteps: readonly Step[] = [
  { name: 'jq', script: `kubectl get pods -l app=web -o json | jq -c '{pods: .items | length}'`, shows: '{"pods":30}' },
  { name: 'jq ten times', script: 'for n in $(seq 10); do echo $n | jq ". * 2"; done', shows: '18\n20\n' },
  {
    name: 'jq files',
    script: 'echo 1 > one; jq -c --slurpfile a one "[., \\$a]" one none; jq "(" one; echo $?',
    shows: '[1,[1]]',
  },
  {
    name: 'jq streams',
    script: `jq -n 'range(1e9)' | head -30000 | tail -1; while echo 1; do sleep 1; done | jq --unbuffered . | head -3`,
    shows: '29999\n1\n1\n1\n',
  },
  { name: 'jq time limit', script: `jq -n 'def f: f; f'; jq -n 1`, shows: 'it took too long' },
  {
    name: 'Python recursion',
    script: `kubectl exec python -- python -c 'f = lambda n: n and 1 + f(n - 1); print(f(150)); f(-1)' 2>&1 | grep -E '^(150|Recursion)'
      kubectl exec python -- python -c 'import json; json.loads("[" * 90000 + "]" * 90000)' 2>&1 | grep Error`,
    shows: '150\nRecursionError',
  },
  {
    name: 'QuickJS',
    script: `${pod('node', '--image=node:22 -- sleep 9999')}
      kubectl exec node -- node -e 'const f = (n) => n && 1 + f(n - 1); console.log([f(300)])'
      kubectl exec node -- timeout 3 node -e 'for (;;);'`,
    shows: '[ 300 ]',
  },
  {
    name: 'MySQL',
    script: `${pod('mysql', '--image=mysql:8.4 --env=MYSQL_ALLOW_EMPTY_PASSWORD=1')}; sleep 40
      kubectl exec mysql -- mysql -e 'create database d; use d; create table t (n int); insert into t values (6), (36); select sum(n) from t'`,
    shows: '42',
  },
  {
    name: 'PostgreSQL',
    script: `${pod('pg', '--image=postgres:17 --env=POSTGRES_PASSWORD=secret --env=POSTGRES_DB=shop')}; sleep 20
      kubectl exec pg -- psql -U postgres shop -c 'create table t (n int)' -c 'do $$ begin insert into t values (6), (36); end $$'
      sleep 310; kubectl exec pg -- psql -U postgres shop -c 'select sum(n) from t'`,
    shows: '42',
  },
]
