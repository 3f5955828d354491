import { beforeAll, expect, test } from 'vitest'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { createDiagnoser } from '../../../main/explain/diagnosis/diagnose.ts'
import { everyImage } from '../../../preload/contract/images.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails } = adminShell(() => lab)
const app = (fields: string, image = 'myapp') => `containers: [{name: a, image: ${image}, ${fields}}]`
const probe = (handler: string) => `livenessProbe: {${handler}, initialDelaySeconds: 4, failureThreshold: 1}`
const script = (text: string) => `command: [sh, -c, '${text}']`
const http = probe('httpGet: {port: 9999, path: /up}')

const sound = {
  tiny: app(`resources: {limits: {memory: 3Mi, cpu: 1m}}, ${http}`),
  large: app(`resources: {limits: {memory: 20Mi}}, ${http}`, 'sonarqube'),
  path: app(probe('httpGet: {port: 8080, path: /up}'), 'tomcat'),
  grpc: `hostNetwork: true, ${app(`ports: [{containerPort: 7000}], ${probe('grpc: {port: 7001}')}`)}`,
  tls: app(probe('httpGet: {port: 443, scheme: HTTPS}')),
  client: app(probe('exec: {command: [vault, status]}'), 'hashicorp/vault'),
  output: app(probe(`exec: {${script('cli ping | grep PONG')}}`)),
  timeout: app(probe(`exec: {${script('until test -f /up; do sleep 1; done')}}`)),
  hook: app('lifecycle: {postStart: {exec: {command: [cp, /app/a, /app/b]}}}'),
  returns: app(`${script('migrate; serve; echo stopped')}, ${http}`),
  background: app(`${script('serve & sleep infinity')}, ${http}`),
  'read-only': app(`${script('mkdir /data && serve')}, securityContext: {readOnlyRootFilesystem: true}, ${http}`),
  user: app(script('chown app /tmp && serve')),
  tested: app(script('test -x /app/serve && /app/serve')),
  mount: app(script('mount -t bpf bpf /tmp && serve')),
  syntax: app(script('a=(1 2); serve')),
  'built-in': app('env: [{name: MONGODB_REPLICA_SET_MODE, value: primary}]', 'bitnami/mongodb'),
  replica: app('env: [{name: MYSQL_REPLICATION_MODE, value: slave}]', 'bitnami/mysql'),
  flag: app(
    'args: ["--http-endpoint=:9809"], readinessProbe: {httpGet: {port: 9809}}',
    '"registry.k8s.io/sig-storage/livenessprobe:v2.16.0"',
  ),
  local: `hostNetwork: true, ${app(probe('httpGet: {host: localhost, port: 7002}'))}`,
  'no-login': app(`args: [--requirepass, a], ${probe('exec: {command: [redis-cli, ping]}')}`, 'redis'),
  refused: app(script('hwclock'), 'busybox'),
  'refused-probe': app(probe('exec: {command: [hwclock]}'), '"nginx:alpine"'),
  unset: app(script('set -u; cd $APP_HOME; serve')),
  mongo: app(
    `resources: {limits: {memory: 128Mi}}, readinessProbe: {exec: {command: [mongo, --eval, "1"]}}`,
    '"mongo:4.4.6"',
  ),
  step: app('args: [--create-topics]', 'quay.io/strimzi/operator'),
  init: `initContainers: [{name: i, image: other, command: [cp, /app/a, /tmp]}, {name: j, image: grafana/grafana}], ${app(http)}`,
  pair: `containers: [{name: a, image: myapp, ${http}}, {name: b, image: other, ${probe('tcpSocket: {port: 9}')}}]`,
}
const faulty = {
  exits: app(script('exit 3')),
  required: app(script(': ${TOKEN:?}; serve')),
  'required-text': app('command: [bash, -c, ": ${TOKEN:?is needed}; serve"]'),
  harmless: app(script('uptime >/dev/null; exit 3'), 'busybox'),
  root: app('securityContext: {runAsNonRoot: true, runAsUser: 0}'),
  secret: app('envFrom: [{secretRef: {name: absent}}]'),
  'port-name': app('readinessProbe: {httpGet: {port: absent}}'),
  'no-password': app('', 'postgres'),
  tag: app(http, '"nginx:1.161"'),
}
const statusOf = (name: string) => labSnapshot(lab.cluster).get('Pod', name, 'default')?.status?.containerStatuses

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, unknownImages: 'ask' })
  lab.cluster.images.choose({ image: everyImage, placeholder: true })
  const pods = Object.entries({ ...sound, ...faulty }).map(
    ([name, spec]) => `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec}}}`,
  )
  await ok(apply(pods.join('\n---\n')))
  await ok('sleep 150')
})

test.each(Object.keys(sound))('a placeholder stays ready: %s', (name) => {
  for (const status of statusOf(name)!) expect(status).toMatchObject({ ready: true, restartCount: 0 })
})

test.each(Object.keys(faulty))("the manifest's own fault still fails: %s", (name) => {
  expect(statusOf(name)).toMatchObject([{ ready: false }])
})

test("an ignored probe is in the lab's notes", () => {
  expect(lab.cluster.kernel.notes.list().entries).toContainEqual(
    expect.objectContaining({
      feature: 'a probe or hook of nginx:alpine',
      instead: 'it passes, because the command hwclock is not simulated',
    }),
  )
})

test('a call that a placeholder fails is no finding, and a policy on its way is', async () => {
  const ip = await ok('kubectl get pod tls -o jsonpath={.status.podIP}')
  const codes = () => {
    const snapshot = labSnapshot(lab.cluster)
    const calls = snapshot.sources.evidence()!.calls.filter(({ caller }) => caller.type === 'pod')
    return new Set(calls.map((call) => createDiagnoser(snapshot).ofCall(call)?.code))
  }
  await fails(`kubectl exec user -- curl -s https://${ip}`)
  expect(codes()).toEqual(new Set([undefined]))
  await ok(
    apply('{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}}}'),
  )
  await fails(`sleep 5; kubectl exec user -- curl -s -m 5 ${ip}:4321`)
  expect(codes()).toContain('dropped')
})

test('taking the choice back keeps the present placeholders', async () => {
  const { images } = lab.cluster
  const asked = ['nginx', 'nginx:1.161', 'myapp:v2', 'new', 'No Image']
  expect(images.findMissing(asked)).toEqual(['nginx:1.161'])
  images.choose({ image: everyImage, placeholder: false })
  await ok('sleep 1')
  expect(images.findMissing(asked)).toEqual(['nginx:1.161', 'new'])
})
