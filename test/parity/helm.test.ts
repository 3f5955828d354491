import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { writeTar } from '../../main/kernel/tar/writer.ts'
import { runOurHelm, runRealHelm, writeFiles } from './helm-pair.ts'

const root = mkdtempSync(join(tmpdir(), 'orrery-helm-'))
afterAll(() => rmSync(root, { recursive: true }))

const chartYaml = (name: string, more = '') => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`

function chart(files: Record<string, string | Uint8Array>) {
  const folder = mkdtempSync(join(root, 'case'))
  writeFiles(join(folder, 'c'), { 'Chart.yaml': chartYaml('c'), ...files })
  return folder
}

async function agree(folder: string, ...args: string[]) {
  const real = runRealHelm(folder, args)
  const ours = await runOurHelm(folder, args)
  expect({ ...ours, err: real.code === 0 && ours.code === 0 ? '' : ours.err }).toEqual({
    ...real,
    err: real.code === 0 ? '' : real.err,
  })
  return real
}

test.each([
  ['real', runRealHelm],
  ['our', runOurHelm],
])('both render the chart from the %s `helm create` identically', async (_name, run) => {
  const folder = mkdtempSync(join(root, 'create'))
  await run(folder, ['create', 'shop'])
  for (const flags of [
    '',
    '--set replicaCount=3,image.tag=1.29,service.type=NodePort,podLabels.a\\.b=c -n web',
    '--set ingress.enabled=true,ingress.hosts[0].host=a.test,ingress.hosts[0].paths[0].path=/,httpRoute.enabled=true',
    '--set autoscaling.enabled=true,serviceAccount.create=false,livenessProbe=null --set-json resources={"limits":{"cpu":1}}',
    '--show-only templates/service.yaml --set-string service.port=8080 --skip-tests',
  ])
    expect((await agree(folder, 'template', 'my', 'shop', ...flags.split(' ').filter(Boolean))).out).toContain(
      'kind: Service',
    )
  await agree(folder, 'lint', 'shop')
  await agree(folder, 'show', 'all', 'shop')
  await runOurHelm(folder, ['package', 'shop', '--version', '2.0.0'])
  expect((await agree(folder, 'template', 'shop-2.0.0.tgz')).out).toContain('shop-2.0.0')
})

const expressions = readFileSync(new URL('helm-expressions.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')

test('functions give the same results', async () => {
  const folder = chart({
    'values.yaml':
      'n: 5\nbig: 12345678\nf: 1.5\ns: "a b"\nl: [3, 1, 3]\nm: {b: 1, a: {x: [1, {k: v}], "on": "yes"}}\ne: {}\nt: "{{ .Release.Name }}"',
    'files/a.conf': 'one\ntwo\n',
    'files/deep/b.conf': 'b',
    'templates/_h.tpl': '{{ define "twice" }}{{ . }}{{ . }}{{ end }}',
    'templates/all.yaml': expressions.map((each) => `# ${each}\n# = {{ ${each} | toString | quote }}\n`).join(''),
  })
  expect((await agree(folder, 'template', 'c', '--set', 'i=7,z=007,list={a,1,true}')).code).toBe(0)
})

const functionNames =
  `abbrev abbrevboth add add1 add1f addf adler32sum ago all any append atoi b32dec b32enc b64dec b64enc
base bcrypt biggest buildCustomCert camelcase cat ceil chunk clean coalesce compact concat contains date dateInZone dateModify
date_in_zone date_modify decryptAES deepCopy deepEqual default derivePassword dict dig dir div divf duration durationRound empty
encryptAES ext fail first float64 floor fromJson fromJsonArray fromToml fromYaml fromYamlArray genCA genCAWithKey genPrivateKey
genSelfSignedCert genSelfSignedCertWithKey genSignedCert genSignedCertWithKey get getHostByName has hasKey hasPrefix hasSuffix
hello htmlDate htmlDateInZone htpasswd include indent initial initials int int64 isAbs join kebabcase keys kindIs kindOf last list
lookup lower max maxf merge mergeOverwrite min minf mod mul mulf mustAppend mustChunk mustCompact mustDateModify mustDeepCopy
mustFirst mustFromJson mustHas mustInitial mustLast mustMerge mustMergeOverwrite mustPrepend mustPush mustRegexFind
mustRegexFindAll mustRegexMatch mustRegexReplaceAll mustRegexReplaceAllLiteral mustRegexSplit mustRest mustReverse mustSlice
mustToDate mustToJson mustToPrettyJson mustToRawJson mustToToml mustToYaml mustUniq mustWithout must_date_modify nindent nospace
now omit osBase osClean osDir osExt osIsAbs pick pluck plural prepend push quote randAlpha randAlphaNum randAscii randBytes randInt
randNumeric regexFind regexFindAll regexMatch regexQuoteMeta regexReplaceAll regexReplaceAllLiteral regexSplit repeat replace
required rest reverse round semver semverCompare seq set sha1sum sha256sum sha512sum shuffle slice snakecase sortAlpha split
splitList splitn squote sub subf substr swapcase ternary title toDate toDecimal toJson toPrettyJson toRawJson toString toStrings
toToml toYaml toYamlPretty tpl trim trimAll trimPrefix trimSuffix trimall trunc tuple typeIs typeIsLike typeOf uniq unixEpoch unset
until untilStep untitle upper urlJoin urlParse uuidv4 values without wrap wrapWith`.split(/\s+/)

test('every function of Sprig and Helm is defined', async () => {
  const template = `{{ if false }}${functionNames.map((name) => `{{ ${name} }}`).join('')}{{ end }}a: b`
  expect((await agree(chart({ 'templates/a.yaml': template }), 'template', 'c')).code).toBe(0)
})

test('subcharts get their values, globals, aliases, conditions, tags and imports', async () => {
  const dump = 'kind: ConfigMap\nname: {{ .Chart.Name }}\nvalues: {{ toJson .Values }}\n'
  const folder = chart({
    'Chart.yaml': chartYaml(
      'c',
      `dependencies:
- {name: db, version: ^1, condition: db.enabled, import-values: [data, {child: port, parent: imported.port}]}
- {name: db, version: 1.x, alias: cache, tags: [extra]}
- {name: lib, version: "*"}`,
    ),
    'values.yaml': 'global: {a: 1, m: {x: 1}}\ndb: {size: 2, drop: null}\ncache: {global: {a: 2, own: 3}}\n',
    'templates/a.yaml': `${dump}lib: {{ include "lib.name" . }}\n---\nkind: Namespace\n---\n# only a comment\n`,
    'templates/hook.yaml': 'kind: Job\nmetadata:\n  annotations: {helm.sh/hook: "pre-install, post-upgrade"}\n',
    'crds/a.yaml': 'kind: CustomResourceDefinition\n',
    'charts/db/Chart.yaml': chartYaml('db'),
    'charts/db/values.yaml':
      'size: 1\ndrop: x\nport: {number: 5}\nexports: {data: {fromDb: true}}\nglobal: {m: {y: 2}}\n',
    'charts/db/templates/a.yaml': dump,
    'charts/lib/Chart.yaml': chartYaml('lib', 'type: library'),
    'charts/lib/templates/_a.tpl': '{{ define "lib.name" }}{{ .Template.Name }}{{ end }}',
  })
  for (const flags of ['--include-crds', '--set=db.enabled=false', '--set=tags.extra=false,db.size=null', '--no-hooks'])
    expect((await agree(folder, 'template', 'c', flags)).code).toBe(0)
  await agree(folder, 'dependency', 'list', 'c')
})

test("the real Helm accepts our lock file and a local dependency's archive", async () => {
  const folder = chart({
    'Chart.yaml': chartYaml(
      'c',
      'dependencies: [{name: db, version: ">=1", repository: "file://../db", condition: on.db}]',
    ),
    '../db/Chart.yaml': chartYaml('db'),
    '../db/templates/a.yaml': 'kind: Secret\n',
  })
  await agree(folder, 'template', 'c')
  expect(await runOurHelm(folder, ['dependency', 'update', 'c'])).toMatchObject({ code: 0 })
  expect((await agree(folder, 'template', 'c')).out).toContain('c/charts/db/templates/a.yaml')
  expect(runRealHelm(folder, ['dependency', 'build', 'c'])).toMatchObject({ code: 0 })
})

test.each([
  '{{ .Values.a.b }}',
  '{{ required "a is needed" .Values.a }}',
  '{{ define "x" }}{{ fail "no" }}{{ end }}\n{{ include "x" . }}',
  '{{ define "x" }}{{ .a.b }}{{ end }}\n{{ include "x" .Values }}',
  '{{ nosuch 1 }}',
  '{{ if true }}',
  '{{ upper 1 }}',
  '{{ include "nosuch" . }}',
  'a: b: c',
  '{{ define "x" }}{{ index . 1 }}{{ end }}{{ include "x" list }}',
  '{{ env "HOME" }}',
  '{{ randInt 1 1 }}',
  '{{ urlParse "http://a:b/" }}',
  '{{ urlParse "1.2.3.4:80" }}',
  '{{ urlParse "http://a/%zz" }}',
  '{{ urlParse "http://a b" }}',
  '{{ buildCustomCert "?" "" }}',
  '{{ buildCustomCert "YQ==" "YQ==" }}',
  '{{ buildCustomCert ((genCA "a" 1).Cert | b64enc) "YQ==" }}',
])('fails on %j with the same message', async (template) => {
  expect((await agree(chart({ 'templates/a.yaml': template }), 'template', 'c')).code).toBe(1)
})

test.each([
  [
    'a template that includes itself',
    '{{ define "x" }}{{ include "x" . }}{{ end }}{{ include "x" . }}',
    'nested reference name: x',
  ],
  [
    'a template that calls itself',
    '{{ define "x" }}{{ template "x" }}{{ end }}{{ template "x" }}',
    /maximum (template depth|call stack)/i,
  ],
  ['an endless loop', '{{ range 9999999999 }}{{ end }}', "steps, which is Orrery's limit"],
  ['a huge string', '{{ repeat 999999999 "a" }}', 'limits a value to 32 MiB'],
  ['a doubling string', '{{ $a := "a" }}{{ range 99 }}{{ $a = print $a $a }}{{ end }}', /limit|string length/],
  ['a map that contains itself', '{{ $a := dict }}{{ set $a "a" $a | toYaml }}', 'contains itself'],
  ['an unsupported function', '{{ encryptAES "a" "b" }}', 'orrery: the Helm function encryptAES is not simulated'],
])('%s is refused', async (_name, template, message) => {
  const outcome = await runOurHelm(chart({ 'templates/a.yaml': template }), ['template', 'c'])
  expect(outcome).toMatchObject({ code: 1, out: '' })
  expect(outcome.err).toMatch(message)
})

test.each([
  ['c/../../evil', 1, 'references parent directory'],
  ['c//etc/passwd', 1, 'absolute paths'],
  ['c/big', 6 * 2 ** 20, 'larger than the maximum file size'],
  ['c/bomb', 101 * 2 ** 20, 'larger than the maximum size'],
])('an archive with %s is refused', async (name, size, message) => {
  const entry = { name, type: 'file' as const, mode: 0o644, modifiedMs: 0, bytes: new Uint8Array(size) }
  const folder = chart({ '../a.tgz': gzipSync(writeTar([entry]), { level: 1 }) })
  expect(await runOurHelm(folder, ['template', 'a.tgz'])).toMatchObject({
    code: 1,
    err: expect.stringContaining(message),
  })
})

test('values are checked against the schema', async () => {
  const schema = { type: 'object', required: ['name'], properties: { name: { type: 'string', pattern: '^(a+)+$' } } }
  const folder = chart({ 'values.schema.json': JSON.stringify(schema) })
  for (const [flag, code] of [
    ['--set=name=aa', 0],
    ['--set=name=1', 1],
    [`--set=name=${'a'.repeat(50)}b`, 1],
    ['--debug', 1],
  ] as const) {
    const outcomes = [runRealHelm(folder, ['template', 'c', flag]), await runOurHelm(folder, ['template', 'c', flag])]
    expect(outcomes.map((each) => [each.code, each.err.includes("values don't meet")])).toEqual(
      Array(2).fill([code, code === 1]),
    )
  }
})

test.each([
  ['a BOM and CRLF', Buffer.from('\ufeffa: café\r\nb: 1\r\n')],
  ['UTF-16', Buffer.from('\ufeffa: café\r\nb: 1\r\n', 'utf16le')],
])('reads a values file with %s', async (_name, bytes) => {
  const folder = chart({ 'templates/a.yaml': 'v: {{ toJson .Values }}', '../v.yaml': bytes })
  expect((await runOurHelm(folder, ['template', 'c', '-f', 'v.yaml'])).out).toContain('v: {"a":"café","b":1}')
})
