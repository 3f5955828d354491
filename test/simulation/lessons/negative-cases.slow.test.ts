import { afterAll, beforeAll, expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

const setup = `set -e
. /opt/orrery/lesson.sh
kubectl apply -f ingress-nginx.yaml
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
kubectl create deployment web --image=nginx:1.27
kubectl expose deployment web --port=80
kubectl create service nodeport open --tcp=80 --node-port=30080
kubectl run client --image=busybox -- sleep infinity
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=safe.example \\
  -addext 'subjectAltName=DNS:safe.example,DNS:*.safe.example'
kubectl create secret tls safe --cert=crt --key=key
printf 'ada:x\\nbob:y\\n' > auth
kubectl create secret generic passwords --from-file=auth
ingress() { kubectl create ingress "$1" --class=nginx --rule="$2" "\${@:3}"; }
ingress safe 'safe.example/*=web:80,tls=safe'
ingress plain 'www.plain.example/*=web:80'
ingress wide '*.plain.example/*=web:80'
ingress office 'office.example/*=web:80' --annotation=nginx.ingress.kubernetes.io/auth-{type=basic,secret=passwords}
kubectl create role reader --verb=get --resource=pods
kubectl create rolebinding reader --role=reader --group=system:serviceaccounts:default --user=ada
kubectl create clusterrolebinding viewer --clusterrole=view --user=bob
kubectl -n kube-system get configmap coredns -o json |
  jq '.data.Corefile += "wide.example:53 {\\n template IN A {\\n answer \\"{{ .Name }} 60 IN A 192.0.2.25\\"\\n }\\n}\\n"' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns
kubectl -n kube-system rollout status deployment/coredns
sleep 40`

let runner: LessonRunner
let stop: () => void
let stopped: Promise<void>

beforeAll(async () => {
  const lesson = builtInLesson('tasks/ingress-routes')
  runner = await new Promise((started, failed) => {
    stopped = withHeadlessCluster(lesson.spec, (run) => {
      started(new LessonRunner(run))
      return new Promise<void>((resolve) => (stop = resolve))
    }).catch(failed)
  })
  await runner.install({ ...lesson, mayChange: undefined })
  expect(await runner.script(setup)).toMatchObject({ exitCode: 0 })
})
afterAll(() => (stop(), stopped))

async function expectFinding(command: string, found: string | undefined): Promise<void> {
  const { checks, output } = await runner.verify(`. /opt/orrery/lesson.sh
edge=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
check a ${command}`)
  expect(checks.map((line) => [line.passed, line.found])).toEqual([[!found, found]])
  expect(output).toBe('')
}

test.each([
  ['not_served_over_http Welcome $edge safe.example/', undefined],
  [
    'not_served_over_http Welcome $edge www.plain.example/',
    'A plain HTTP request for www.plain.example/ gets "Welcome to nginx!".',
  ],
  ['no_other_hosts Welcome $edge safe.example', undefined],
  ['no_other_hosts Welcome $edge www.plain.example', 'A request for other-www.plain.example gets "Welcome to nginx!".'],
  [
    "not_served 'A request' Welcome kubectl exec absent -- wget -qO- web",
    'A request could not be tried, because there is no pod absent.',
  ],
  ['no_other_names web.default.svc.cluster.local', undefined],
  ['no_other_names wide.example', 'other.wide.example resolves to 192.0.2.25.'],
  ['certificate_only_for "safe.example *.safe.example" "$(served_certificate $edge:443 safe.example)"', undefined],
  ['certificate_only_for safe.example "$(cat crt)"', 'The certificate is also valid for *.safe.example.'],
  ['certificate_only_for safe.example ""', 'The certificate is missing or cannot be read.'],
  ['served_certificate $edge:80 safe.example', 'Port 80 presents no certificate for safe.example.'],
  ["only_accounts 'ada bob' default", undefined],
  ['only_accounts ada default', 'The user bob can log in too.'],
  ['others_forbidden default delete pods', undefined],
  ['others_forbidden default get pods', 'ServiceAccount another-account may get pods in the namespace default.'],
  ['forbidden_elsewhere ada get pods', undefined],
  ['forbidden_elsewhere bob get pods', 'The user bob may get pods in the namespace another-namespace.'],
  ["no_connection 'A request' kubectl exec client -- wget -qO- -T 1 web:81", undefined],
  ["no_connection 'A request' kubectl exec client -- wget -qO- -T 1 web/absent", 'A request connects.'],
  ["no_connection 'A request' kubectl exec client -- nc -z -w 1 web 80", 'A request connects.'],
  [
    "no_connection 'A request' kubectl exec client -- wget -qO- -T 1 absent",
    'A request could not be tried, because the name does not resolve.',
  ],
  ['only_ports 80 web', undefined],
  ["only_ports '80 nodePort' open", undefined],
  ['only_ports 443 web', 'Service web also has port 80.'],
  ['only_ports 80 open', 'Service open is open on port 30080 of every node.'],
])('%s', expectFinding)

const blind = 'The liveness probe can pass while the server in the container is down.'
const shell = (script: string): object => ({ exec: { command: ['sh', '-c', script] } })

test.each([
  [{ httpGet: { port: 80, path: 'index.html', httpHeaders: [{ name: 'Host', value: 'a' }] } }, undefined],
  [{ tcpSocket: { port: 80 } }, undefined],
  [shell('curl -fs localhost || exit 1'), undefined],
  [shell('/usr/bin/curl -s localhost | grep -q nginx'), undefined],
  [{ exec: { command: ['timeout', '1', 'curl', '-f', 'localhost'] } }, undefined],
  [shell('curl -f localhost || true'), blind],
  [shell('curl -f localhost; echo done'), blind],
  [{ exec: { command: ['cat', '/etc/hostname'] } }, blind],
])('the probe %j passes, and is judged by what it does without a server', async (probe, found) => {
  const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/livenessProbe', value: probe }]
  await runner.script(`kubectl patch deployment web --type=json -p '${JSON.stringify(patch)}'
kubectl rollout status deployment/web`)
  await expectFinding('probe_passes livenessProbe $(pods_of web)', undefined)
  await expectFinding('probes_server livenessProbe 60 deployment/web', found)
})
