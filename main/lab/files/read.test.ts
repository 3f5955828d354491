import { execFileSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { beforeEach, describe, expect, test } from 'vitest'
// The reader loads these on first use, which takes seconds in a test.
import { has } from '../../../test/support/host.ts'
import '../../cli/manifests/chart.node.ts'
import '../../cli/manifests/kustomization.node.ts'
import { naming } from '../../../test/support/facts.ts'
import { writeArchive as packChart } from '../../cli/helm/chart/archive.ts'
import { readTar } from '../../kernel/tar/reader.ts'
import { writeArchive as packLab } from '../checkpoints/archive.ts'
import { readFiles } from './read.ts'

let root: string
beforeEach(() => {
  root = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'orrery-open-')))
  return () => fs.rmSync(root, { recursive: true })
})

function write(files: Record<string, string | Uint8Array>, folder = '') {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(root, folder, name)), { recursive: true })
    fs.writeFileSync(join(root, folder, name), content)
  }
}

const readSource = (source) => readFiles({ source, kubernetesVersion: 'v1.36.2' })
const read = (names: string | string[], more = {}) =>
  readSource({ paths: [names].flat().map((name) => join(root, name)), ...more })
const namesIn = ({ summary }) =>
  summary.objects?.map(({ kind, metadata }) => `${kind}/${metadata.name}`) ?? summary.problems ?? summary

const map = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  town: Zürich\n`
const json = (name: string) => JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
const chart = {
  'Chart.yaml': 'apiVersion: v2\nname: Shop\nversion: 1.2.3\n',
  'templates/map.yaml': map('{{ .Release.Name }}-{{ .Capabilities.KubeVersion.Minor }}'),
  'templates/test.yaml': map('test\n  annotations: { helm.sh/hook: test }'),
}
const lesson = {
  'index.json': JSON.stringify({
    title: 'First steps',
    description: 'Look around.',
    details: { steps: [{ title: 'One', text: 'one.md' }] },
    backend: { imageid: 'kubernetes-kubeadm-1node' },
  }),
  'one.md': 'Hello',
}
const packed = (name: string, files: Record<string, string>) =>
  packChart(name, new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])), 0)
const replay = fs.readFileSync(join(import.meta.dirname, '../rehearsal/testing/format-1.orrery-replay'), 'utf8')

describe('manifests', () => {
  test.each([
    ['plain', Buffer.from(map('a'))],
    ['a byte order mark and CRLF', Buffer.from(`\ufeff${map('a').replaceAll('\n', '\r\n')}`)],
    ['a banner', Buffer.from(`${'#'.repeat(80)}\n\n---\n${map('a')}`)],
    ['UTF-16', Buffer.from(`\ufeff${map('a')}`, 'utf16le')],
    ['big-endian UTF-16', Buffer.from(`\ufeff${map('a')}`, 'utf16le').swap16()],
  ])('%s, under any name', async (_, bytes) => {
    write({ 'notes.txt': bytes })
    expect((await read('notes.txt')).summary).toEqual({
      type: 'manifests',
      objects: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { town: 'Zürich' } }],
    })
  })

  test('several files and a folder, each once, with namespaces first', async () => {
    const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }'
    write({ 'a.json': json('a'), 'app/b.yml': map('b'), 'app/z/index.json': json('c'), 'app/z/ns.yaml': namespace })
    write({ 'app/README.md': '# App' })
    const names = ['Namespace/shop', 'ConfigMap/a', 'ConfigMap/b', 'ConfigMap/c']
    expect(namesIn(await read(['a.json', 'app', 'a.json']))).toEqual(names)
    expect(namesIn(await read('app/z/index.json'))).toEqual(['ConfigMap/c'])
  })

  test('text without a path', async () => {
    expect(namesIn(await readSource({ text: `${map('a')}---\n${map('b')}`, name: 'text' }))).toHaveLength(2)
    expect(namesIn(await readSource({ text: 'kind: [', name: 'text' }))[0]).toMatch(/^text:1: .*YAML/)
  })
})

describe('charts and kustomizations', () => {
  test('a values file in the wrong case is named, before the error that it causes or as a note', async () => {
    const misnamed = { ...chart, 'values.YAML': 'image: { tag: a }\n' }
    const warning = expect.stringMatching(naming('values.YAML', 'values.yaml'))
    write(misnamed, 'works')
    write({ ...misnamed, 'templates/map.yaml': map('{{ .Values.image.tag }}') }, 'fails')
    const { notes } = (await read('works')).summary.chart
    expect(notes).toEqual([warning])
    expect(namesIn(await read('fails')).slice(0, 1)).toEqual([`fails: ${notes[0]}`])
  })

  test.each(['shop', 'shop/Chart.yaml', 'download'])('%s is a chart, rendered without its tests', async (name) => {
    write(chart, 'shop')
    write({ download: packed('shop', chart) })
    const contents = await read(name)
    expect(namesIn(contents)).toEqual(['ConfigMap/shop-36'])
    expect(contents.summary.chart).toEqual({ name: 'Shop', version: '1.2.3', releaseName: 'shop', notes: [] })
    const files = readTar(gunzipSync(contents.archive)).map((entry) => entry.name)
    expect(files.sort()).toEqual(Object.keys(chart).map((path) => `Shop/${path}`))
  })

  test('a chart is rendered for the namespace that it is given', async () => {
    write({ ...chart, 'templates/map.yaml': map('{{ .Release.Namespace }}') }, 'shop')
    const contents = await read('shop', { namespace: 'team' })
    expect([namesIn(contents), contents.summary.chart.namespace]).toEqual([['ConfigMap/team'], 'team'])
  })

  test.each(['app', 'app/kustomization.yaml'])('%s is a kustomization', async (name) => {
    write({ 'kustomization.yaml': 'namePrefix: dev-\nresources: [a.yaml]', 'a.yaml': map('a'), 'b.yaml': '{' }, 'app')
    expect(namesIn(await read(name))).toEqual(['ConfigMap/dev-a'])
  })

  test('a base outside the folder is read only once that is allowed', async () => {
    write({ 'dev/kustomization.yaml': 'resources: [../base]', 'base/a.yaml': map('a') })
    write({ 'base/kustomization.yaml': 'resources: [a.yaml]' })
    expect((await read('dev')).summary).toEqual({ type: 'outside', outside: join(root, 'base') })
    expect(namesIn(await read('dev', { allowed: [join(root, 'base')] }))).toEqual(['ConfigMap/a'])
  })

  test.runIf(has('posix')).each([
    ['a chart', chart],
    ['a kustomization', { 'kustomization.yaml': 'resources: [link.yaml]' }],
    ['a folder of manifests', { 'a.yaml': map('a') }],
  ])('%s does not follow a link out of its folder', async (_, files) => {
    write({ 'app-private.yaml': map('private') })
    write(files, 'app')
    fs.symlinkSync('../app-private.yaml', join(root, 'app/link.yaml'))
    expect(await read('app')).toEqual({ summary: { type: 'outside', outside: join(root, 'app-private.yaml') } })
  })

  test('wording: nothing is downloaded', async () => {
    write({ 'kustomization.yaml': 'resources: [http://127.0.0.1:1/a.yaml]' }, 'app')
    expect(namesIn(await read('app'))[0]).toMatch(/is not simulated; build it with .* and open its output$/)
    const dependencies = 'dependencies: [{ name: db, version: 1.0.0, repository: "http://127.0.0.1:1" }]'
    write({ 'Chart.yaml': chart['Chart.yaml'] + dependencies }, 'shop')
    expect(namesIn(await read('shop'))[0]).toContain('Nothing is downloaded here')
  })
})

describe("Orrery's own files", () => {
  test('a lab, by its content', async () => {
    write({ 'lab.json': '{}', 'workspace/shop/Chart.yaml': '' }, 'lab')
    await packLab(join(root, 'lab'), join(root, 'lab.tgz'))
    expect(await read('lab.tgz')).toEqual({ summary: { type: 'lab' }, path: join(root, 'lab.tgz') })
  })

  test('a replay, by its content', async () => {
    const { type, ...rest } = JSON.parse(replay)
    write({ 'a.json': JSON.stringify({ ...rest, type }) })
    expect(await read('a.json')).toEqual({ replay: JSON.parse(replay) })
  })

  test.each(['course/one', 'course/one/index.json'])('%s is a lesson', async (name) => {
    write(lesson, 'course/one')
    const summary = { type: 'lesson', title: 'First steps', description: 'Look around.' }
    expect(await read(name)).toEqual({ summary, path: join(root, 'course/one') })
    expect((await read('course')).summary).toMatchObject({ type: 'course', title: 'course' })
  })
})

describe('refusals', () => {
  const many = Array.from({ length: 501 }, (_, index) => map(`m${index}`)).join('---\n')
  const refusals = [
    ['a.yaml', '', 'a.yaml: it is empty'],
    ['a.yaml', '# Nothing yet\n---\n', 'a.yaml: it has no objects'],
    ['a.yaml', Buffer.from([0x89, 0x50, 0x4e, 0x47, 13, 10, 0x1a, 10, 0, 0, 0, 13]), 'a.yaml: it is a binary file'],
    ['a.yaml', Buffer.from(map('a'), 'latin1'), 'a.yaml: line 6 is not valid UTF-8; save the file as UTF-8'],
    ['a.yaml', Buffer.from(map('a').replace('ü', 'u'), 'utf16le'), 'UTF-16 without a byte order mark'],
    ['a.yaml', `${map('a')}---\nkind: Pod\n  name: x`, 'a.yaml:9: invalid YAML'],
    ['a.yaml', 'services:\n  web: { image: nginx }', 'a.yaml:1: not a Kubernetes object'],
    ['a.yaml', 'nodes: 2\ncloud: true', 'orrery lab create NAME --spec FILE'],
    ['a.yaml', many, 'more than 500 objects'],
    ['config', 'apiVersion: v1\nclusters: []\nkind: Config\nusers: []', 'config: it is a kubeconfig'],
    ['README.md', '# Shop\n\nRun it.', 'README.md: it has no Kubernetes objects. Orrery opens'],
    ['a.gz', gzipSync('text'), 'a.gz: it is an archive, but neither a Helm chart nor an exported lab'],
    ['a.tgz', packed('src', { 'main.c': '' }), 'Chart.yaml file is missing'],
    ['a.tgz', packed('shop', chart).subarray(0, -30), 'the chart archive is damaged'],
    ['a.orrery', 'text', 'a.orrery: it is damaged, or is not an exported lab'],
    ['a.orrery-replay', replay.slice(0, 300), 'a.orrery-replay: it is truncated'],
    ['one/index.json', '{"title": ', 'index.json: invalid JSON'],
  ] as const

  test.each(refusals)('%s has one problem, without its folder (%#)', async (name, content) => {
    write({ [name]: content })
    const { summary } = await read(name)
    expect(summary).toEqual({ type: 'refused', problems: [expect.not.stringContaining(root)] })
  })

  test.each(refusals)('wording: why %s is refused (%#)', async (name, content, problem) => {
    write({ [name]: content })
    expect(namesIn(await read(name))).toEqual([expect.stringContaining(problem)])
  })

  test('a huge file is refused without being read whole', async () => {
    write({ 'a.yaml': map('a').repeat(500) })
    fs.truncateSync(join(root, 'a.yaml'), (has('posix') ? 5_000 : 50) * 1024 ** 2)
    expect(namesIn(await read('a.yaml'))).toEqual([expect.stringMatching(naming('a.yaml', '8 MiB'))])
  })

  test('wording: a missing file, an empty folder, a mixed choice, and an upload without its folder', async () => {
    write({ 'a.yaml': map('a'), 'notes/a.txt': '' })
    write(chart, 'shop')
    expect(namesIn(await read('b.yaml'))).toEqual(['b.yaml: no such file or directory'])
    expect(namesIn(await read('notes'))).toEqual(['notes: has no .yaml, .yml or .json files'])
    expect(namesIn(await read(['a.yaml', 'shop']))).toEqual(['shop: a chart opens alone'])
    expect(namesIn(await read('shop/Chart.yaml', { isUpload: true }))[0]).toContain('open the folder instead')
  })

  test.runIf(has('posix', 'mkfifo'))('wording: FIFOs, devices and links that loop', async () => {
    fs.mkdirSync(join(root, 'app'))
    execFileSync('mkfifo', [join(root, 'app/pipe.yaml')])
    fs.symlinkSync('/dev/null', join(root, 'device.yaml'))
    fs.symlinkSync('loop.yaml', join(root, 'loop.yaml'))
    for (const name of ['app/pipe.yaml', 'app', 'device.yaml'])
      expect(namesIn(await read(name))[0]).toMatch(/\.yaml: it is a pipe, socket or device, not a file$/)
    expect(namesIn(await read('loop.yaml'))).toEqual(['loop.yaml: its symbolic links form a loop'])
  })
})
