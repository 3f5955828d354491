import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { has } from '../../support/host.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

type Files = Record<string, string | Buffer>

const root = mkdtempSync(join(tmpdir(), 'orrery-user-files-'))
let lab: SimulatedLab
let count = 0
beforeAll(async () => {
  lab = await bootedLab({ workers: 1, workspace: new WorkspaceFolder(root) })
})
afterAll(async () => {
  await lab.cluster.stop()
  rmSync(root, { recursive: true })
})

/** Runs a command line in a new workspace folder that holds `files`. */
async function run(files: Files, line: string) {
  const folder = `case-${++count}`
  mkdirSync(join(root, folder))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, folder, name)), { recursive: true })
    writeFileSync(join(root, folder, name), content)
  }
  return runOnMachine(lab, `cd ~/workspace/${folder}; ${line}`, 'controlplane')
}

async function refusal(files: Files, line: string) {
  const { err, code } = await run(files, line)
  expect(code, err).not.toBe(0)
  return err
}

const windows = (text: string, encoding: BufferEncoding) =>
  Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, encoding)
const latin = (text: string) => Buffer.from(text, 'latin1')
const configMap = (name: string, value = 'x') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata:\n  a: ${value}\n`
const metadata = 'apiVersion: v2\nname: menu\nversion: 1.0.0\n'
const chart = (files: Files): Files => ({ 'Chart.yaml': metadata, ...files })
const template = (value: string): Files => chart({ 'templates/a.yaml': configMap('a', value) })
const build = 'docker build -q -t app . >/dev/null && docker run --rm'

describe.each(['utf8', 'utf16le'] as const)('%s with a BOM and CRLF', (encoding) => {
  const saved = (files: Record<string, string>): Files =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, windows(text, encoding)]))

  test('every file of a chart is read', async () => {
    const files = saved({
      'Chart.yaml': metadata,
      '.helmignore': 'broken.yaml\n',
      'values.yaml': 'a: café\n',
      'values.schema.json': '{"properties": {"a": {"const": "café"}}}\n',
      'crds/a.yaml': 'kind: Crème\n',
      'templates/a.yaml': configMap('a', '{{ .Values.a }} thé'),
      'templates/broken.yaml': '{{',
    })
    const { out, err } = await run(files, 'helm template a . --include-crds')
    expect(err).toBe('')
    expect(out).toContain('kind: Crème')
    expect(out).toContain('a: café thé')
  })

  test("docker's files are read", async () => {
    const files = saved({
      Dockerfile: 'FROM busybox\nCOPY . /app\nENV A=café\n',
      '.dockerignore': 'env\nDockerfile\n',
      env: 'B=thé\n',
      kept: '',
    })
    expect((await run(files, `${build} --env-file env app sh -c 'echo $A $B; ls /app'`)).out).toBe('café thé\nkept\n')
    const config = saved({ 'config.json': '{"auths": {"localhost:5000": {}}, "note": "é"}\n' })
    const { out } = await run(config, 'DOCKER_CONFIG=$PWD docker logout localhost:5000; cat config.json')
    expect(out).toContain('"note": "é"')
  })
})

describe('Windows-1252', () => {
  const install = 'helm install a .'
  test.each<[string, Files, string]>([
    ['menu/templates/a.yaml: line 5', chart({ 'templates/a.yaml': latin(configMap('a', 'Café')) }), install],
    [
      'menu/templates/_a.tpl: line 1',
      { ...template('{{ include "a" . }}'), 'templates/_a.tpl': latin('{{ define "a" }}Café{{ end }}') },
      install,
    ],
    ['menu/text: line 1', { ...template('{{ .Files.Get "text" | toJson }}'), text: latin('Café') }, install],
    [
      '--set-file a=text',
      { ...template('{{ toYaml .Values.a }}'), '.helmignore': 'text', text: latin('Café') },
      `${install} --set-file a=text`,
    ],
    ['menu/crds/a.yaml: line 1', chart({ 'crds/a.yaml': latin('kind: Café') }), install],
    ['values.schema.json cannot be used: line 1', chart({ 'values.schema.json': latin('{"title":"é"}') }), install],
    ['.helmignore: line 2', chart({ '.helmignore': latin('# é\ncafé') }), install],
    ['Dockerfile: line 3', { Dockerfile: latin('# é\nFROM busybox\nENV A=é') }, 'docker build .'],
    ['.dockerignore: line 1', { Dockerfile: 'FROM busybox', '.dockerignore': latin('café') }, 'docker build .'],
    ['env: line 1', { env: latin('A=é') }, 'docker run --env-file env busybox true'],
    ['config.json: line 1', { 'config.json': latin('{"a":"é"}') }, 'DOCKER_CONFIG=$PWD docker logout localhost:5000'],
  ])('is refused: %s', async (place, files, line) => {
    expect(await refusal(files, line)).toContain(`${place} is not valid UTF-8; save the file as UTF-8`)
  })

  test('is accepted where no byte is lost', async () => {
    const files = chart({
      'templates/a.yaml': latin(configMap('a', '{{/* é */}}{{ b64enc .Values.a }}')),
      text: latin('café'),
    })
    expect((await run(files, 'helm template a . --set-file a=text')).out).toContain('a: Y2Fm6Q==')
  })
})

test.runIf(has('linux')).each<[string, Files, string]>([
  ['rename chart.yaml to Chart.yaml', { 'chart.yaml': metadata }, 'helm template a .'],
  ['Values.yaml is not read as values.yaml', chart({ 'Values.yaml': 'a: 1' }), 'helm template a .'],
  ['rename DockerFile to Dockerfile', { DockerFile: 'FROM busybox' }, 'docker build .'],
  ['.DockerIgnore is not read as .dockerignore', { Dockerfile: 'FROM busybox', '.DockerIgnore': '' }, 'docker build .'],
])('letter case: %s', async (message, files, line) => {
  expect((await run(files, line)).err).toContain(message)
})

test.each([
  ['a: 1\nb:\u00a02\nc: 3\n', 'line 2 has a no-break space (U+00A0)'],
  ['a:\u00a01\n', 'line 1 has a no-break space (U+00A0)'],
  ['```yaml\na: 1\n```\n', 'line 1 is a Markdown code fence'],
])('text copied from a web page is explained: %j', async (text, hint) => {
  expect(await refusal(chart({ 'v.yaml': text }), 'helm template a . -f v.yaml')).toContain(hint)
  expect(await refusal(chart({ 'templates/a.yaml': text }), 'helm template a .')).toContain(hint)
  expect(await refusal({ 'v.yaml': `${text}d: 4\n` }, 'kubectl apply -f v.yaml')).toContain(hint)
})

describe('large input', () => {
  const large = `a: ${'x'.repeat(6 * 2 ** 20 - 3)}`
  const tooLarge = "is 6.0 MiB, over Orrery's limit of 5 MiB"
  const kustomization = { 'kustomization.yaml': 'resources: [a.yaml]' }
  const many = (length: number, value?: string) =>
    Array.from({ length }, (_, index) => configMap(`m${index}`, value)).join('---\n')

  test.each<[string, Files, string]>([
    ['helm template a . -f ../large', chart({ '../large': large }), tooLarge],
    ['helm template a .', template('{{ repeat 6291000 "x" }}'), tooLarge],
    ['kubectl apply -f a.yaml', { 'a.yaml': large }, tooLarge],
    ['kubectl kustomize', { ...kustomization, 'a.yaml': large }, tooLarge],
    ['kubectl kustomize .', { ...kustomization, 'a.yaml': many(2_001) }, "more than 2000 objects, which is Orrery's"],
    ['kubectl get pods --kubeconfig a', { a: large }, tooLarge],
    ['yq . a.yaml', { 'a.yaml': `[${'a,'.repeat(200_000)}]` }, "Orrery's limit of 300000 tokens"],
    [
      'docker build .',
      { Dockerfile: 'FROM busybox', '.dockerignore': 'a\n'.repeat(40_960) },
      "is 80 KiB, over Orrery's limit of 64 KiB",
    ],
    [
      'mkdir /big; cd /big; echo FROM busybox >Dockerfile; truncate -s 40M a; docker build .',
      {},
      "bytes, over Orrery's limit of 32 MiB or 20000 files",
    ],
  ])('is refused: %s', async (line, files, message) => {
    expect(await refusal(files, line)).toContain(message)
  })

  const documents = many(12, 'x'.repeat(500_000))
  const halves = { 'templates/a.yaml': many(6, 'x'.repeat(500_000)), 'templates/b.yaml': many(6, 'y'.repeat(500_000)) }
  test.each<[string, Files]>([
    ['helm template a .', chart(halves)],
    ['kubectl kustomize', { ...kustomization, 'a.yaml': documents }],
    ['kubectl label --local -f a.yaml a=b -o yaml', { 'a.yaml': documents }],
  ])('in many documents is read, while the simulation goes on: %s', async (line, files) => {
    const ticking = 'while sleep 0.1; do echo tick; done &'
    const { out } = await run(files, `${ticking} ${line} >/tmp/out; kill $!; grep -c '^kind: ConfigMap' /tmp/out`)
    expect(out).toMatch(/^(tick\n){5,}12\n$/)
  })
})
