import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, sep } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { has } from '../../../../test/support/host.ts'
import { writeArchive } from '../../../cli/helm/chart/archive.ts'
import { productFolder } from '../../host/paths.ts'
import { prepare, type RehearsalRequest } from './request.ts'

const product = productFolder()

const deployment = (name = 'web'): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: 2
  selector:
    matchLabels: {app: ${name}}
  template:
    metadata:
      labels: {app: ${name}}
    spec:
      containers:
      - name: app
        image: example.com/app:1
        ports:
        - containerPort: 8080
`
const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  ports: [{port: 80}]\n'
const monitor = 'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: web}\n'
const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: servicemonitors.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: ServiceMonitor, plural: servicemonitors}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`
const chart = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'chart/values.yaml': 'replicas: 1\n',
  'chart/templates/test.yaml': monitor.replace('web}', 'web, annotations: {helm.sh/hook: test}}'),
  'chart/templates/web.yaml': deployment('{{ .Release.Name }}').replace(': 2', ': {{ .Values.replicas }}'),
  'chart/templates/secret.yaml': `apiVersion: v1
kind: Secret
metadata: {name: generated}
stringData:
  password: {{ randAlphaNum 16 | quote }}
  certificate: {{ (genCA "shop" 1).Cert | quote }}
  time: {{ now | date "2006-01-02" | quote }}
  facts: "{{ .Release.Namespace }} {{ .Capabilities.KubeVersion.Minor }}
    {{- range list "policy/v1beta1" "policy/v1/PodDisruptionBudget" }} {{ $.Capabilities.APIVersions.Has . }}{{ end }}"
`,
}

type Files = Record<string, string | Uint8Array>

function folderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-request-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

/** `@` in the request stands for the folder with the files. */
function read(files: Files, request: RehearsalRequest = {}) {
  const folder = folderWith(files)
  const placed = JSON.stringify({ paths: ['@'], ...request }).replaceAll('"@', JSON.stringify(folder).slice(0, -1))
  return prepare(JSON.parse(placed)).catch((error) => {
    const [message, root] = [error.message, folder].map((text) => text.replaceAll(sep, '/'))
    throw new Error(message.replaceAll(`${root}/`, '').replaceAll(root, '.'))
  })
}

const names = ({ input }) => input.objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`)

describe('manifests', () => {
  test('reads folders in name order, with Lists and JSON, and keeps one of two equal objects', async () => {
    const list = { apiVersion: 'v1', kind: 'ConfigMapList', items: [{ metadata: { name: 'settings' } }] }
    const prepared = await read({
      'b/web.yml': `${service}---\n# The application\n${deployment()}`,
      'a.json': JSON.stringify(list),
      'c.yaml': service,
      '.github/ci.yaml': 'on: push',
      'README.md': '# Shop',
    })
    expect(names(prepared)).toEqual(['ConfigMap settings', 'Service web', 'Deployment web'])
    expect([...prepared.sources]).toEqual([['default/Deployment/web', 'b/web.yml:8']])
  })

  test('reads a folder that links to itself once', async () => {
    const folder = folderWith({ 'web.yaml': deployment() })
    symlinkSync(folder, join(folder, 'loop'), 'junction')
    expect(names(await prepare({ paths: [folder] }))).toEqual(['Deployment web'])
  })

  test('reads UTF-16 with CRLF from standard input, and objects from a program', async () => {
    const standardInput = async () => Buffer.from(`\ufeff${deployment().replaceAll('\n', '\r\n')}`, 'utf16le')
    const objects = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'given' } }]
    expect(names(await prepare({ paths: ['-'], standardInput, objects }))).toEqual([
      'Deployment web',
      'ConfigMap given',
    ])
  })

  test.each(readdirSync(join(product, 'resources/manifests')))('accepts the sample %s', async (name) => {
    const paths = ['@', ...['volume-snapshots.yaml', name].map((each) => join(product, 'resources/manifests', each))]
    expect(names(await read({ 'own.yaml': deployment('own') }, { paths }))).toContain('Deployment own')
  })

  test.each([
    [`${service}---\n${deployment().replace('  replicas', '\treplicas')}`, /^app.yaml:12: invalid YAML: .*not tabs$/],
    [`${service}--- text\n`, /^app.yaml:6: invalid Yaml document separator/],
    [deployment().replace('image:', 'imagee:'), /^app.yaml:15: Deployment web: unknown field ".*\[0\].imagee"/],
    [deployment().replace('8080', '"8080"'), /^app.yaml:17: Deployment web: cannot unmarshal string/],
    [deployment().replace('8080', '80800'), /^app.yaml:17: Deployment web: .*between 1 and 65535/],
    [deployment().replace('labels: {app: web}', 'labels: {app: x}'), /^app.yaml:11: .*`selector` does not match/],
    [deployment('Web'), /^app.yaml:4: Deployment Web: metadata.name: Invalid value/],
    [deployment().replace('apps/v1', 'extensions/v1beta1'), /^app.yaml:1: .*use kind Deployment in apps\/v1$/],
    [`${deployment()}---\n${deployment().replace(': 2', ': 3')}`, /^app.yaml:19: .*also defined at app.yaml:1/],
    [`${deployment()}---\n${monitor}`, /^app.yaml:20: ServiceMonitor web: no Custom.*\n.*--skip-unknown-kinds/],
    ['services:\n  web: {image: nginx}\n', /^app.yaml:1: not a Kubernetes object: apiVersion is not set$/],
    [chart['chart/templates/web.yaml'], /^app.yaml:\d+: .*this is a Helm template/],
    [Buffer.from('a: caf\xe9\n', 'latin1'), /^app.yaml: line 1 is not valid UTF-8/],
    [service, /^\.: no workload to rehearse.* found only Service$/],
    ['', /found no objects$/],
    [Buffer.alloc(9 * 2 ** 20, '#'), /^app.yaml: larger than the limit of 8 MiB$/],
  ])('refuses bad input %#', async (content, message) => {
    await expect(read({ 'app.yaml': content })).rejects.toThrow(message)
  })

  test('refuses 1,000 workloads, unless some are chosen', async () => {
    const files = { 'app.yaml': Array.from({ length: 1_000 }, (_, index) => deployment(`w${index}`)).join('---\n') }
    await expect(read(files)).rejects.toThrow('the input has 1000 workloads, and the limit is 50')
    const prepared = await read(files, { workloads: ['deployment/w7'] })
    expect(names(prepared)).toEqual(['Deployment w7'])
    expect(prepared.omitted).toHaveLength(999)
  })

  test.each([
    [{ paths: ['@/none.yaml'] }, 'none.yaml: no such file or folder'],
    [{ set: ['a=b'] }, 'values apply only to a chart'],
    [{ workloads: ['api'] }, 'the input has no workload "api"; it has Deployment/web'],
  ])('refuses %j', async (request, message) => {
    await expect(read({ 'app.yaml': deployment() }, request)).rejects.toThrow(message)
  })

  test('takes a custom resource with its CRD, and lists what the flags leave out', async () => {
    expect(names(await read({ 'app.yaml': `${deployment()}---\n${monitor}`, 'crd.yaml': crd }))).toHaveLength(3)
    const files = { 'app.yaml': `${deployment()}  colour: red\n---\n${monitor}` }
    const { input, omitted } = await read(files, { skipUnknownKinds: true, ignoreUnknownFields: true })
    expect(input.objects).toHaveLength(1)
    expect(input.objects[0].spec).not.toHaveProperty('colour')
    expect(omitted.map(({ object, reason }) => `${object}: ${reason}`)).toEqual([
      'Deployment web: the unknown field spec.colour',
      'ServiceMonitor web: no CustomResourceDefinition for monitoring.coreos.com/v1',
    ])
  })
})

describe('kustomizations', () => {
  const files = {
    'base/kustomization.yaml': 'resources: [web.yaml]\n',
    'base/web.yaml': `${service}---\n${deployment()}`,
    'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-\n',
  }
  const paths = ['@/prod']

  test("knows the names that the overlay's own patches need", async () => {
    const base = { 'base/kustomization.yaml': 'resources: [web.yaml]\nnamespace: shop\nnameSuffix: -v1\n' }
    const { patchNames } = await read({ ...files, ...base }, { paths })
    expect(patchNames.get('shop/Deployment/prod-web-v1')).toEqual({ name: 'web-v1', namespace: 'shop' })
  })

  test('builds an overlay', async () => {
    expect(names(await read(files, { paths }))).toEqual(['Service prod-web', 'Deployment prod-web'])
  })

  test.each([
    [{ 'base/web.yaml': `${service}---\na: b\n c: d\n` }, /^base\/web.yaml:8: invalid YAML/],
    [{ 'base/kustomization.yaml': 'generators: [a.yaml]' }, /generators is not simulated; .*"orrery rehearse -"/],
    [{ 'base/kustomization.yaml': 'resources: [api.yaml]' }, /^prod\/kustomization.yaml: base\/api.yaml: no such/],
  ])('refuses %j', async (change, message) => {
    await expect(read({ ...files, ...change }, { paths })).rejects.toThrow(message)
  })

  test('asks which one is meant in a folder of several', async () => {
    await expect(read(files)).rejects.toThrow('contains the kustomization base; name that folder itself')
  })
})

describe('charts', () => {
  const paths = ['@/chart']
  const secretOf = ({ input }) => input.objects.find(({ kind }) => kind === 'Secret').stringData

  test("renders from the seed, with the cluster's capabilities", async () => {
    const request = { paths, namespace: 'shop', cluster: { kubernetesVersion: '1.35' } }
    const [first, again, other] = await Promise.all([[1], [1], [2]].map((seeds) => read(chart, { ...request, seeds })))
    expect(again).toEqual(first)
    expect(secretOf(first)).toMatchObject({ time: '2026-01-05', facts: 'shop 35 false true' })
    expect(secretOf(other).password).not.toBe(secretOf(first).password)
    expect(first.notes).toMatchObject([{ instead: 'the key is ECDSA' }])
    expect([...first.sources]).toEqual([['shop/Deployment/shop', 'templates/web.yaml']])
  })

  test('gives the previous release, an archive, its own values', async () => {
    const packed = Object.entries(chart).map(([name, text]) => [name.slice('chart/'.length), Buffer.from(text)])
    // Windows allows no quotation mark in a name.
    const values = has('posix') ? 'a,"b.yaml' : 'a,b.yaml'
    const { input } = await read(
      { ...chart, 'shop.tgz': writeArchive('shop', new Map(packed), 0), [values]: 'replicas: 4' },
      { paths, releaseName: 'live', values: [`@/${values}`], from: { paths: ['@/shop.tgz'], set: ['replicas=3'] } },
    )
    expect([input.objects.at(-1), input.from.at(-1)]).toMatchObject([
      { metadata: { name: 'live' }, spec: { replicas: 4 } },
      { metadata: { name: 'live' }, spec: { replicas: 3 } },
    ])
  })

  test.each([
    [
      { 'chart/Chart.yaml': `${chart['chart/Chart.yaml']}dependencies: [{name: redis, version: 1.0.0}]` },
      /missing from its charts folder: redis\..*"helm dependency build chart"/,
    ],
    [{ 'own.yaml': 'a: 1\nb: 2\n c: 3\n' }, /^own.yaml:3: invalid YAML/],
    [{ 'own.yaml': '- a\n' }, /^own.yaml: values must be a map/],
    [{ 'chart/values.yaml': 'a: 1\nb: "\n' }, /^chart\/values.yaml:2: invalid YAML/],
    [{ 'chart/templates/x.yaml': '\n{{ required "set a" .Values.a }}' }, /templates\/x.yaml:2:3\): set a$/],
    [{ 'own.yaml': 'replicas: -1' }, /^chart\/templates\/web.yaml: Deployment shop: spec.replicas: Invalid/],
  ])('refuses %j', async (change, message) => {
    const request = { paths, values: ['@/own.yaml'] }
    await expect(read({ ...chart, 'own.yaml': '', ...change }, request)).rejects.toThrow(message)
  })
})

describe('assumptions', () => {
  const app = { 'app.yaml': `${deployment()}---\n${deployment('api')}` }
  const assumptionsFile = '@/assume.yaml'

  test('come from a file beside the manifests, under the flags', async () => {
    const file =
      'startupSeconds: 20\nsigterm: finish\nworkloads:\n  web: {requestSeconds: 2}\n  api: {sigterm: ignore}\n'
    const assumptions = { startupSeconds: 9, workloads: { web: { sigterm: 'exit' } } }
    const { input } = await read({ ...app, 'assume.yaml': file }, { assumptionsFile, assumptions, workloads: ['web'] })
    expect(input.assumptions).toMatchObject({ startupSeconds: 9, sigterm: 'finish' })
    expect(input.assumptions.workloads).toEqual({ web: { requestSeconds: 2, sigterm: 'exit' } })
  })

  test.each([
    ['sigterm: exit\nstartup: 20\n', /^assume.yaml:2: unknown field "startup"/],
    ['workloads:\n  web:\n    sigterm: exit\n    startupSeconds: 20s\n', /^assume.yaml:4: startupSeconds must be/],
    ['workloads:\n  db: {sigterm: exit}\n', /^assume.yaml:2: .*"db", which is no workload/],
    ['sigterm: exit\nsigterm: serve\n', /^assume.yaml:\d: .*"sigterm" already set/s],
    ['shutdownSeconds: 20\n', /applies only if the behaviour on SIGTERM is "serve"/],
    ['sigterm: exit\n---\nsigterm: serve\n', /^assume.yaml:3: .*one YAML document/],
  ])('refuses %j', async (file, message) => {
    await expect(read({ ...app, 'assume.yaml': file }, { assumptionsFile })).rejects.toThrow(message)
  })
})
