/** Ordinary work on a healthy cluster gives no finding, and the same states do once their time is up. */
import { beforeAll, expect, test } from 'vitest'
import { labReport, listProblems } from '../../../main/cluster/lab-problems.ts'
import { findingId } from '../../../main/explain/diagnosis/brief.ts'
import { problemList } from '../../../main/explain/problems/problem-list.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, freeze: false })
})

/** What is listed for a namespace at any tenth second. */
async function listedDuring(namespace: string, seconds: number): Promise<string[]> {
  const { kernel } = lab.cluster
  const seen = new Set<string>()
  for (let passed = 0; passed < seconds; passed += 10) {
    const until = kernel.now() + 10_000
    await lab.until(() => kernel.now() >= until)
    const { report } = labReport(lab.cluster)
    const findings = [...report.others, ...report.problems.map(({ diagnosis }) => diagnosis)]
    const codes = new Map(findings.map((each) => [findingId(each), [each.code, each.missing?.kind].join(' ').trim()]))
    for (const { id, severity, object } of problemList(report, { namespace }).problems)
      seen.add(`${severity} ${codes.get(id)} ${object?.name.split('-')[0]}`)
  }
  return [...seen].sort()
}

const object = (type: string, namespace: string, metadata: string, spec: string): string => {
  const kind = type.split('/').at(-1)!
  return `apiVersion: ${type.slice(0, -kind.length - 1)}\nkind: ${kind}\nmetadata: {namespace: ${namespace}, ${metadata}}\nspec: ${spec}`
}
const create = (namespace: string, ...objects: [type: string, metadata: string, spec: string][]) =>
  ok(
    `kubectl create namespace ${namespace}\n${apply(objects.map(([type, metadata, spec]) => object(type, namespace, metadata, spec)).join('\n---\n'))}`,
  )
const deployment = (name: string, container: string, rest = ''): [string, string, string] => [
  'apps/v1/Deployment',
  `name: ${name}`,
  `{${rest} selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}, role: primary}}, spec: {containers: [{name: main, ${container}}]}}}`,
]
const job = (name: string, second: string): [string, string, string] => [
  'batch/v1/Job',
  `name: ${name}`,
  `{template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: ['true']}, {name: b, ${second}}]}}}`,
]

test('a wait that the objects allow is quiet, and one that outlasts that is not', async () => {
  const slow = `image: nginx, command: [sh, -c, 'sleep 125; exec nginx -g "daemon off;"']`
  const http = 'httpGet: {port: 80}'
  await create(
    'waits',
    deployment('startup', `${slow}, startupProbe: {${http}, failureThreshold: 20}`),
    deployment('delayed', `image: nginx, readinessProbe: {${http}, initialDelaySeconds: 125}`),
    deployment('liveness', `${slow}, readinessProbe: {${http}}, livenessProbe: {${http}, initialDelaySeconds: 200}`),
    deployment('overdue', `${slow}, startupProbe: {${http}, failureThreshold: 3}`),
    deployment('idle', 'image: nginx', 'replicas: 0,'),
    ['policy/v1/PodDisruptionBudget', 'name: budget', '{minAvailable: 1, selector: {matchLabels: {app: startup}}}'],
    [
      'autoscaling/v2/HorizontalPodAutoscaler',
      'name: idle',
      '{maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: idle}}',
    ],
    job('export', `image: busybox, command: [sleep, '125']`),
    job('endless', 'image: nginx, ports: [{containerPort: 80}]'),
  )
  const listed = await listedDuring('waits', 160)
  expect(listed).toContain('error probe overdue')
  expect(listed.filter((line) => !line.endsWith(' overdue'))).toEqual(['warning not-ready endless'])
  await ok('kubectl delete namespace waits --wait=false')
})

test('a namespace is quiet while a pod uses its grace period, and not while a finalizer holds it', async () => {
  await create(
    'going',
    deployment('web', 'image: nginx'),
    ['v1/Service', 'name: web', '{selector: {app: web}, ports: [{port: 80}]}'],
    [
      'v1/Pod',
      'name: worker',
      `{terminationGracePeriodSeconds: 160, containers: [{name: a, image: busybox, command: [sh, -c, 'trap "" TERM; while true; do wget -qO- -T 1 web; sleep 3; done']}]}`,
    ],
  )
  await ok(`kubectl -n going create configmap held
    kubectl -n going patch configmap held -p '{"metadata":{"finalizers":["example.com/backup"]}}'
    kubectl -n going rollout status deployment web; sleep 10; kubectl delete namespace going --wait=false`)
  expect(await listedDuring('going', 150)).toEqual([])
  expect(await listedDuring('going', 120)).toContain('warning stuck-deletion held')
  await ok(`kubectl -n going patch configmap held -p '{"metadata":{"finalizers":null}}'
    kubectl wait --for=delete namespace/going --timeout=300s`)
})

test('a namespace is quiet between its last pod and the controller’s next look', async () => {
  const command = `[sh, -c, 'trap "sleep 40; exit 0" TERM; while true; do sleep 1; done']`
  await create('early', [
    'v1/Pod',
    'name: worker',
    `{terminationGracePeriodSeconds: 200, containers: [{name: a, image: busybox, command: ${command}}]}`,
  ])
  await ok('kubectl -n early wait --for=condition=Ready pod/worker; kubectl delete namespace early --wait=false')
  expect(await listedDuring('early', 90)).toEqual([])
})

test('a convention of a cloud or an operator is no error, and a slip in one still is', async () => {
  const service = (name: string, selector: string, metadata = '', rest = ''): [string, string, string] => [
    'v1/Service',
    `name: ${name}, ${metadata}`,
    `{${rest} selector: {${selector}}, ports: [{port: 80}]}`,
  ]
  const ingress = (name: string, annotation: string, backend: string): [string, string, string] => [
    'networking.k8s.io/v1/Ingress',
    `name: ${name}, annotations: {${annotation}}`,
    `{tls: [{secretName: tls}], defaultBackend: {service: ${backend}}}`,
  ]
  const managed = 'labels: {app.kubernetes.io/managed-by: db-operator}'
  await create(
    'usual',
    deployment('db', 'image: nginx'),
    service('db', 'app: db'),
    service('readonly', 'app: db, role: replica', managed),
    service('slip', 'app: db, role: primry', managed),
    service('plain', 'app: db, role: replica'),
    service('peers', 'app: nightly', '', 'clusterIP: None,'),
    [
      'batch/v1/CronJob',
      'name: nightly',
      `{schedule: '0 3 * * *', jobTemplate: {spec: {template: {metadata: {labels: {app: nightly}}, spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}}`,
    ],
    ingress('action', 'kubernetes.io/ingress.class: alb', '{name: to-https, port: {name: use-annotation}}'),
    ingress('issued', 'cert-manager.io/issuer: ca', '{name: db, port: {number: 80}}'),
    ingress('bare', '', '{name: db, port: {number: 80}}'),
  )
  await ok('kubectl -n usual rollout status deployment db')
  // This lab has no Ingress controller.
  expect((await listedDuring('usual', 30)).filter((line) => !line.startsWith('warning no-address'))).toEqual([
    'error missing-reference Secret bare',
    'error no-matching-pods plain',
    'error no-matching-pods slip',
  ])
})

test('what a deletion leaves behind is blamed on the object that it names, not on a namesake', async () => {
  await create('left', deployment('web', 'image: nginx'))
  await ok(`kubectl -n left create serviceaccount web; kubectl -n left autoscale deployment web --max=2; sleep 20
    kubectl -n left delete deployment web; kubectl -n left delete serviceaccount web; sleep 30`)
  const { problems = [] } = listProblems(lab.cluster, { namespace: 'left', expectedDenials: [] }) ?? {}
  expect(problems).toMatchObject([{ culprit: { target: { kind: 'Deployment', name: 'web' } } }])
})
