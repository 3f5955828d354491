import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { labReport } from '../../../main/cluster/lab-problems.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { clusterStateOf } from '../../../main/explain/hints/hinted-state.ts'
import { checkManifest } from '../../../main/explain/hints/manifest/check.ts'
import { numbered, parseExample } from '../../../renderer/objects/editor/examples/example.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { addonsOf, enableAddon } from '../support/lab-addons.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

runInSequence()

const folder = join(import.meta.dirname, '../../../resources/kind-examples')
/** Each example has a namespace of its own, named after its resource, such as `pods`. */
const examples = readdirSync(folder)
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => ({
    ...parseExample(readFileSync(join(folder, file), 'utf8')),
    resource: file.replace(/\.yaml$/, ''),
    namespace: file.split('.')[0]!,
  }))
const needAddons = ['gateways', 'httproutes', 'ingresses']
const standard = examples.filter(({ namespace }) => !needAddons.includes(namespace))

let lab: SimulatedLab
const { ok, fails } = adminShell(() => lab)
const inNamespace = (namespace: string): string => `kubectl() { command kubectl -n ${namespace} "$@"; }\n`
const runOnce = (name: string, command: string, flags = ''): string =>
  `kubectl run ${name} --image=busybox:1.36 --restart=Never --rm -i ${flags} -- ${command}`

beforeAll(async () => {
  lab = await bootedLab()
})

function mistakesIn(text: string, namespace: string) {
  return checkManifest(clusterStateOf(lab.cluster, labSnapshot(lab.cluster)), { text, namespace })
}

async function install({ text, namespace, objects, resource }: (typeof examples)[number]): Promise<void> {
  await ok(`kubectl create namespace ${namespace}`)
  expect(mistakesIn(text, namespace), resource).toEqual([])
  const output = await ok(inNamespace(namespace) + apply(text))
  // A warning would be a line of its own.
  expect(output.split('\n').map((line) => line.split('/')[1])).toEqual(objects.map(({ name }) => `${name} created`))
  await ok(`kubectl -n ${namespace} get ${resource} ${objects[0]!.name}`)
}

async function expectSettled(seconds: number): Promise<void> {
  await ok(`sleep ${seconds}`)
  const { problems, others } = labReport(lab.cluster).report
  expect([...others, ...problems.map(({ diagnosis }) => diagnosis)]).toEqual([])
  await ok('kubectl wait pods -A --field-selector status.phase!=Succeeded --for=condition=Ready --timeout=0')
}

test('each example has a summary, names no namespace, and shares no name with another or with its own copy', () => {
  const names = examples.flatMap((example) => {
    const written = parseAllDocuments(example.text).map((document) => {
      const { apiVersion, kind, metadata } = document.toJS() as { apiVersion: string; kind: string; metadata: object }
      return { apiVersion, kind, name: (metadata as { name: string }).name }
    })
    expect(example.objects).toEqual(written)
    expect(example.summary).toMatch(/\.$/)
    expect(example.text).not.toMatch(/^ *namespace:/m)
    expect(new Set(example.text.match(/example-[a-z]+/g)).size, example.resource).toBe(1)
    return [example, numbered(example, 2)].flatMap(({ objects }) => [...new Set(objects.map(({ name }) => name))])
  })
  expect(names).toEqual([...new Set(names)])
})

test('a standard lab accepts each example that needs no add-on, and has no finding six minutes later', async () => {
  for (const example of standard) await install(example)
  await expectSettled(360)
})

test('without its add-on, the Ingress applies and Problems offers the add-on', async () => {
  await install(examples.find(({ namespace }) => namespace === 'ingresses')!)
  await ok('sleep 60')
  expect(labReport(lab.cluster).report.problems).toMatchObject([{ diagnosis: { addon: 'ingress' } }])
})

test('the other examples have no finding with their add-ons', async () => {
  const addons = addonsOf(lab, lab.cluster.options.spec)
  for (const name of ['ingress', 'gateway-api']) await enableAddon(lab, addons, name)
  for (const example of examples.filter(({ resource }) => resource.includes('.gateway.'))) await install(example)
  await expectSettled(180)
})

test.each([
  ['deployments', 'deployment/example-deploy', '.status.readyReplicas', '2'],
  ['replicasets', 'replicaset/example-rs', '.status.readyReplicas', '2'],
  ['statefulsets', 'pvc', '.items[*].status.phase', 'Bound Bound'],
  ['daemonsets', 'daemonset/example-ds', '.status.numberReady', '3'],
  ['jobs', 'job/example-job', '.status.succeeded', '3'],
  ['cronjobs', 'jobs', '.items[0].status.succeeded', '1'],
  ['persistentvolumes', 'pvc/example-pv', '.spec.volumeName', 'example-pv'],
  ['persistentvolumeclaims', 'pvc/example-pvc', '.status.phase', 'Bound'],
  ['horizontalpodautoscalers', 'hpa/example-hpa', '.status.conditions[?(@.type=="ScalingActive")].status', 'True'],
  ['horizontalpodautoscalers', 'deployment/example-hpa', '.status.readyReplicas', '2'],
  ['poddisruptionbudgets', 'pdb/example-pdb', '.status.disruptionsAllowed', '1'],
])('in the example of %s, %s has %s %s', async (namespace, object, path, value) => {
  expect(await ok(`kubectl -n ${namespace} get ${object} -o 'jsonpath={${path}}'`)).toBe(value)
})

test.each([
  ['services', 'example-svc:8080'],
  ['statefulsets', 'example-sts-1.example-sts'],
])('the example of %s answers at %s', async (namespace, address) => {
  expect(await ok(inNamespace(namespace) + runOnce('client', `wget -qO- ${address}`))).toContain('Welcome to nginx')
})

test.each([
  ['ingresses', 'ingress/example-ingress', '.status.loadBalancer.ingress[0].ip'],
  ['gateways', 'gateway/example-gateway', '.status.addresses[0].value'],
  ['httproutes', 'gateway/example-route', '.status.addresses[0].value'],
])('the example of %s answers for its host', async (namespace, object, path) => {
  const address = await ok(`kubectl -n ${namespace} get ${object} -o 'jsonpath={${path}}'`)
  expect(await ok(`curl -sS -H 'Host: ${object.split('/')[1]!}.test' ${address}`)).toContain('Welcome to nginx')
})

test('the NetworkPolicy admits only its clients', async () => {
  const start = inNamespace('networkpolicies')
  const wget = `wget -qO- -T 2 ${await ok(`${start}kubectl get pod example-netpol -o 'jsonpath={.status.podIP}'`)}`
  expect(await ok(start + runOnce('client', wget, '-l role=client'))).toContain('Welcome to nginx')
  expect(await fails(start + runOnce('stranger', wget))).toContain('timed out')
})

test('the bindings grant reading and nothing else', async () => {
  const account = '-n rolebindings --as system:serviceaccount:rolebindings:example-rolebinding'
  const group = '--as ann --as-group example-clusterrolebinding'
  await ok(`kubectl auth can-i list pods ${account}; kubectl auth can-i list nodes ${group}`)
  await fails(`kubectl auth can-i delete pods ${account} || kubectl auth can-i delete nodes ${group}`)
})

test('the quota, the LimitRange and the admission policies leave other work alone', async () => {
  const run = 'kubectl run other --image=nginx --dry-run=server'
  await ok(`${run} -n resourcequotas`)
  const inClass = `--overrides '{"spec": {"priorityClassName": "example-quota"}}'`
  expect(await fails(`${run} -n resourcequotas ${inClass}`)).toContain('failed quota: example-quota')
  const resources = await ok(`${run} -n limitranges -o 'jsonpath={.spec.containers[0].resources}'`)
  expect(JSON.parse(resources)).toEqual({ requests: { cpu: '10m', memory: '16Mi' } })

  const create = (label: string): string =>
    `kubectl create deployment other --image=nginx --replicas=4 --dry-run=client -o yaml |
      kubectl label --local -f - policy=${label} -o yaml | kubectl create -f - --dry-run=server`
  expect(await ok(create('none'))).not.toContain('Warning')
  expect(await ok(create('example-binding'))).toMatch(/Warning.*at most 3 replicas/)
  expect(await fails(create('example-policy'))).toContain('at most 3 replicas')
})

test('the classes and the definition can be used', async () => {
  const spec = { runtimeClassName: 'example-runtime', priorityClassName: 'example-priority' }
  await ok(runOnce('classes', 'true', `--overrides '${JSON.stringify({ spec })}'`))
  const claim = examples.find(({ namespace }) => namespace === 'persistentvolumeclaims')!.text
  await ok(apply(claim.replace('  accessModes', '  storageClassName: example-sc\n$&')))
  await ok('kubectl wait pod/example-pvc --for=condition=Ready --timeout=120s')
  const greeting = (fields: string): string =>
    apply(`{apiVersion: example-crd.test/v1, kind: Greeting, metadata: {name: hello}, spec: {${fields}}}`)
  expect(await fails(greeting('repeat: 2'))).toContain('spec.message')
  await ok(greeting('message: Hello'))
})
