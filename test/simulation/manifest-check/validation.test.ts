import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { stringify } from 'yaml'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { singleSpec } from '../../../main/cluster/spec/spec.ts'
import { objectsOf } from '../../../main/explain/hints/base/resource-objects.ts'
import { clusterStateOf } from '../../../main/explain/hints/hinted-state.ts'
import { checkManifest } from '../../../main/explain/hints/manifest/check.ts'

const deployment = (name: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: 0
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
      - name: main
        image: nginx
        imagePullPolicy: Always
        ports:
        - containerPort: 80
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        emptyDir: {}
`
const object = (type: string, metadata: string, rest: string): string =>
  `apiVersion: ${type.split(' ')[0]}\nkind: ${type.split(' ')[1]}\nmetadata: {${metadata}}\n${rest}\n`
const pod = (metadata: string, container = '', spec = ''): string =>
  object('v1 Pod', metadata, `spec:\n  containers:\n  - name: main\n    image: nginx\n${container}\n${spec}`)
const service = (name: string, port: string): string =>
  object('v1 Service', `name: ${name}`, `spec:\n  type: NodePort\n  ports:\n  - port: 80\n    ${port}`)
const queue = (name: string, size: number | string, zone = 'north'): string =>
  object('example.com/v1 Queue', `name: ${name}`, `spec:\n  size: ${size}\n  zone: ${zone}`)
const queues = (maximum: number): string =>
  object(
    'apiextensions.k8s.io/v1 CustomResourceDefinition',
    'name: queues.example.com',
    `spec:
  group: example.com
  scope: Namespaced
  names: {kind: Queue, plural: queues}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [tier]
            properties:
              tier: {type: string, default: basic}
              size: {type: integer, maximum: ${maximum}}
              state: {type: string, enum: [already allocated]}
              zone:
                type: string
                pattern: '^[a-z]+$'
                x-kubernetes-validations: [{rule: self == oldSelf, message: the zone is fixed}]`,
  )
const hugePages = '    resources: {limits: {hugepages-2Mi: 2Mi}}'
const installed = [
  deployment('web'),
  pod('name: solo'),
  service('front', 'nodePort: 30080'),
  queues(10).replace('type: integer, maximum: 10', 'x-kubernetes-int-or-string: true'),
  queue('large', 50),
  queue('worded', 'big'),
  queues(10),
  object('v1 Namespace', 'name: limited', ''),
  object('v1 LimitRange', 'name: cap, namespace: limited', 'spec: {limits: [{type: Container, default: {cpu: 200m}}]}'),
  object(
    'admissionregistration.k8s.io/v1 MutatingWebhookConfiguration',
    'name: repair',
    `webhooks:
- name: repair.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: repair, namespace: default}}
  objectSelector: {matchLabels: {repair: please}}
  rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]`,
  ),
]
const repairable = pod('name: new, labels: {repair: please}', '    imagePullPolicy: Sometimes')

const check = (cluster: Cluster, text: string, base?: string): ManifestMistake[] =>
  checkManifest(clusterStateOf(cluster, labSnapshot(cluster)), { text, namespace: 'default', base })

/** Its watch caches can still be read after it has stopped. */
async function labAfter(eachStep: (cluster: Cluster) => void): Promise<{ cluster: Cluster; digest: number }> {
  let cluster: Cluster
  return withHeadlessCluster(
    singleSpec('checked', 1),
    async (run) => {
      for (const text of installed) {
        eachStep(cluster)
        const argv = ['sh', '-c', 'sleep 1; printf %s "$1" | kubectl apply -f -', 'sh', text]
        expect(await run({ machine: '', argv, fast: true })).toMatchObject({ exitCode: 0 })
      }
      await run({ machine: '', argv: ['sleep', '1'], fast: true })
      return { cluster, digest: cluster.kernel.digest.value }
    },
    undefined,
    (booted) => void (cluster = booted),
  )
}

let lab: Awaited<ReturnType<typeof labAfter>>
beforeAll(async () => void (lab = await labAfter(() => {})), 120_000)

/** Each mistake as `SEVERITY TYPE: its line`. */
function marks(text: string, base?: string): string[] {
  return check(lab.cluster, text, base).map(({ severity, type, from }) => {
    const line = text.split('\n')[text.slice(0, from).split('\n').length - 1]
    return `${severity} ${type}: ${line?.trim()}`
  })
}

const fresh = deployment('fresh')
const tokenVolume = '  volumes: [{name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}]'

test.each<[string, string, string[]]>([
  [
    'every cause',
    fresh.replace('replicas: 0', 'replicas: -1').replace('Port: 80', 'Port: 80800'),
    ['error invalid: replicas: -1', 'error invalid: - containerPort: 80800'],
  ],
  [
    'an invalid volume, and not its mount',
    fresh.replace('emptyDir: {}', 'emptyDir: {sizeLimit: -1}'),
    ['error invalid: emptyDir: {sizeLimit: -1}'],
  ],
  ['an invalid selector once', fresh.replace('app: fresh', 'app: a b'), ['error invalid: app: a b']],
  ['the selector that differs', fresh.replace('app: fresh', 'app: other'), ['error invalid: app: other']],
  ['the label that differs', fresh.replace('        app: fresh', '        app: x'), ['error invalid: app: x']],
  ["a missing field's parent", fresh.replace('        image: nginx\n', ''), ['error invalid: - name: main']],
  [
    'a limit, and not its request',
    pod('name: a', '    resources:\n      requests: {cpu: 1}\n      limits: {cpu: -1}'),
    ['error invalid: limits: {cpu: -1}'],
  ],
  ['a map key', object('v1 ConfigMap', 'name: a', 'data:\n  good: a\n  b/d: a'), ['error invalid: b/d: a']],
  ['a port, and not its default', service('a', '').replace('80', '80800'), ['error invalid: - port: 80800']],
  ['a node port in use', service('a', 'nodePort: 30080'), ['error invalid: nodePort: 30080']],
  [
    'a node port that the Service above gives up',
    `${service('front', 'nodePort: 30081')}---\n${service('a', 'nodePort: 30080')}`,
    ['warning invalid: nodePort: 30080'],
  ],
  [
    'a node port that another Service above does not have',
    `${service('b', 'nodePort: 30081')}---\n${service('a', 'nodePort: 30080')}`,
    ['error invalid: nodePort: 30080'],
  ],
  [
    'another error that has the words and the number of a node port in use',
    `${service('front', 'nodePort: 30081')}---\n${queue('a', 1)}  state: '30080'\n`,
    ["error invalid: state: '30080'"],
  ],
  ["nothing for a Service's own node port", service('front', 'nodePort: 30080'), []],
  ['a node port that only a dry run accepts', service('a', 'nodePort: 80'), ['warning invalid: nodePort: 80']],
  ['a changed selector', deployment('web').replaceAll('app: web', 'app: x'), ['error immutable: app: x']],
  [
    'every immutable change, and no other',
    pod('name: solo', '    workingDir: /a', '  hostname: b').replace('nginx', 'httpd'),
    ['error immutable: workingDir: /a', 'error immutable: hostname: b'],
  ],
  ['a selector without a value', fresh.replace('app: fresh', 'app:'), ['error invalid: app:']],
  ['nothing that admission added to a live pod', pod('name: solo'), []],
  ['nothing that the live object supplies', object('v1 Namespace', 'name: default, labels: {a: b}', ''), []],
  [
    'nothing in a partial manifest of an object that was not applied',
    object('apps/v1 Deployment', 'name: coredns, namespace: kube-system', 'spec: {replicas: 3}'),
    [],
  ],
  ["nothing for the default ServiceAccount's token", pod('name: new', '', tokenVolume), []],
  ['huge pages without a limit', pod('name: new', hugePages), [`error invalid: ${hugePages.trim()}`]],
  ['nothing that a LimitRange supplies', pod('name: new, namespace: limited', hugePages), []],
  ['a warning where a webhook may repair', repairable, ['warning invalid: imagePullPolicy: Sometimes']],
  [
    'an error where it does not match',
    repairable.replace('please', 'never'),
    ['error invalid: imagePullPolicy: Sometimes'],
  ],
  ["a custom resource's rules", queue('new', 50, 'N1'), ['error invalid: size: 50', 'error invalid: zone: N1']],
  ['nothing that ratcheting allows', queue('large', 50), []],
  ['a wrong type that ratcheting allows', queue('worded', 'big'), ['warning wrong-type: size: big']],
  ['a wrong type that has changed', queue('worded', 'huge'), ['error wrong-type: size: huge']],
  ['a transition rule', queue('large', 50, 'south'), ['error immutable: zone: south']],
  ["a definition's schema", queues(10).replace("'^[a-z]+$'", "'('"), ["error invalid: pattern: '('"]],
])('marks %s', (_, text, expected) => {
  expect(marks(text)).toEqual(expected)
})

test('an edit is judged by its difference from the text that it began with', () => {
  const live = labSnapshot(lab.cluster).get('Pod', 'solo', 'default')
  const base = stringify({ ...live, spec: { ...live?.spec, hostname: 'stale' } })

  expect(marks(base)).toEqual(['error immutable: hostname: stale'])
  expect(marks(base.replace('image: nginx', 'image: httpd'), base)).toEqual([])
  expect(marks(base.replace('hostname: stale', 'hostname: new'), base)).toEqual(['error immutable: hostname: new'])
})

test("only a mistake that depends on the cluster's objects has the topic `cluster`", () => {
  const topics = (text: string): unknown[] => check(lab.cluster, text).map(({ topic, rule }) => [topic, !!rule])
  const request = '    resources: {requests: {cpu: 1}}'

  expect(topics(deployment('web').replace('replicas: 0', 'replicas: -1'))).toEqual([['syntax', false]])
  expect(topics(pod('name: solo', '    workingDir: /a'))).toEqual([['cluster', true]])
  expect(topics(pod('name: new, namespace: limited', request))).toEqual([['cluster', true]])
})

test.each([
  [fresh, 'Always', 'Allways'],
  [fresh, 'name: fresh', 'name: Fresh'],
  [service('a', 'targetPort: 8080'), '8080', '"8080"'],
])('a fix restores the text (%#)', (text, right, wrong) => {
  const damaged = text.replace(right, wrong)
  const edits = check(lab.cluster, damaged).flatMap(({ fix }) => fix?.edits ?? [])

  expect(edits.map(({ from, to, insert }) => damaged.slice(0, from) + insert + damaged.slice(to))).toEqual([text])
})

test('no live object has a mistake, whether it is applied again or edited, unless its schema has changed', () => {
  const { snapshot, resources } = clusterStateOf(lab.cluster, labSnapshot(lab.cluster))
  const texts = resources
    .filter(({ builtIn }) => !builtIn?.storedAs)
    .flatMap((resource) => objectsOf(snapshot, resource).slice(0, 5))
    .map((each) => stringify({ ...each, metadata: { ...each.metadata, managedFields: undefined } }, { version: '1.1' }))

  expect(texts.length).toBeGreaterThan(50)
  expect(texts.flatMap((text) => [...marks(text), ...marks(text, text)])).toEqual(
    Array(2).fill('warning wrong-type: size: big'),
  )
})

test('no value makes a check throw', () => {
  for (const text of installed) {
    const lines = text.split('\n')
    for (const [at, line] of lines.entries())
      for (const value of ['null', '[null]', '{}']) {
        const odd = lines.with(at, line.replace(/:.*/, `: ${value}`)).join('\n')
        expect(() => check(lab.cluster, odd)).not.toThrow()
      }
  }
}, 120_000)

test('a fault in a rule is reported, and the other objects are still checked', () => {
  const state = clusterStateOf(lab.cluster, labSnapshot(lab.cluster))
  const fault = new Error('a rule is broken')
  const list = state.snapshot.list.bind(state.snapshot)
  const broken = vi.spyOn(state.snapshot, 'list').mockImplementation((kind, namespace) => {
    if (kind === 'LimitRange') throw fault
    return list(kind, namespace)
  })
  onTestFinished(() => broken.mockRestore())
  const undecodable = object('v1 ConfigMap', 'name: a', 'data: [a]')
  const text = [pod('name: a'), undecodable, service('a', 'nodePort: 30080')].join('---\n')
  const faults: unknown[] = []

  const found = checkManifest(state, { text, namespace: 'default' }, (error) => faults.push(error))

  expect(faults).toEqual([fault])
  expect(found.map(({ type }) => type)).toEqual(['wrong-type', 'invalid'])
  expect(() => checkManifest(state, { text, namespace: 'default' })).toThrow(fault)
})

test('a run with checks has the digest of a run without', async () => {
  const texts = [...installed, repairable, service('other', ''), pod('generateName: a-'), queue('large', 5, 'south')]
  let found = 0
  const { digest } = await labAfter((cluster) => {
    for (const text of texts) found += check(cluster, text).length
  })

  expect(found).toBeGreaterThan(0)
  expect(digest).toBe(lab.digest)
}, 120_000)
