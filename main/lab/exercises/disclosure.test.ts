import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import type { Unstructured } from '../../api/machinery/object.ts'
import { singleSpec } from '../../cluster/spec/spec.ts'
import { disclosureOf } from './disclosure.ts'
import { yamlOf } from './objects.ts'
import { SecretValues } from './secret-values.ts'
import { quoted } from './shell-text.ts'

const base64 = (value: string | Uint8Array): string => Buffer.from(value).toString('base64')
const object = (kind: string, name: string, fields: object): Unstructured => ({
  ...{ apiVersion: 'v1', kind, metadata: { name, namespace: 'shop' } },
  ...fields,
})
const secret = (name: string, value: string | Uint8Array): Unstructured =>
  object('Secret', name, { data: { value: base64(value) } })
const configMap = (text: string): Unstructured => object('ConfigMap', 'settings', { data: { text } })

function valuesOf(objects: readonly Unstructured[], earlierSecrets: readonly Unstructured[] = []): SecretValues {
  const rest = { spec: singleSpec('a', 1), isInstalling: false, machines: [], partitions: [], keys: [] }
  return new SecretValues([{ ...rest, objects, earlierSecrets }])
}

const copiesIn = (start: readonly Unstructured[], values: SecretValues) =>
  disclosureOf({ files: { 'assets/exercise/01-objects.yaml': yamlOf(start) }, start, repair: [] }, values).copies

const forms: [string, (value: string) => string][] = [
  ['as it is', (value) => value],
  ['in a URL', (value) => `postgres://app:${encodeURIComponent(value)}@db/shop`],
  ['in JSON', (value) => JSON.stringify({ value })],
  ['in a command', (value) => `login ${quoted(value)}`],
  ['in a line that YAML folds', (value) => `${'word '.repeat(15)}${value} ${'word '.repeat(15)}`],
  ['in base64', base64],
  ...['a:', 'ab:', 'abc:'].map((user): (typeof forms)[number] => [
    `in the Basic credential of ${user}`,
    (value) => `Basic ${base64(user + value)}`,
  ]),
  ['in base64 twice', (value) => base64(base64(`the password is ${value}`))],
  ['in a Helm release', (value) => base64(base64(gzipSync(JSON.stringify({ value }))))],
]

test.each(forms)('a deleted value, and no similar one, is found %s', (_, encode) => {
  for (const value of ['Zq7plumTrombone41', 'x9k2Lm', `süß "pl'um" \\ 7/&1`]) {
    const values = valuesOf([], [secret('db', value)])
    expect(copiesIn([configMap(encode(value))], values)).toEqual([
      { secret: 'shop/db', place: 'ConfigMap shop/settings', isInSolution: false },
    ])
    expect(copiesIn([configMap(encode(`${value.slice(0, -1)}2`))], values)).toEqual([])
  }
})

const binary = Uint8Array.from({ length: 32 }, (_, index) => 255 - index * 7)

test.each<[string, string | Uint8Array, string, number]>([
  ['the password in a URL', 'postgres://app:Zq7plum41@db/shop', 'PGPASSWORD=Zq7plum41', 1],
  ['the password in a file', 'user: app\npassword: Zq7plum41\n', 'Zq7plum41', 1],
  ['one key of a list', 'k-51Hq8ZpLm2Xv7Rt0\nk-93Bn4WsYc6Df1Gj5\n', 'k-93Bn4WsYc6Df1Gj5', 1],
  ['a whole file', 'first 71 line\n  second 93 line\n', 'first 71 line\n  second 93 line\n', 1],
  ['bytes', binary, base64(binary), 1],
  ['an ordinary line of a file', 'apiVersion: v1\npassword: Zq7plum41\n', 'apiVersion: v1', 0],
  ['an ordinary word', 'true', 'debug: true', 0],
  ['the name of a Service', 'orders-db', 'host: orders-db', 0],
])('of a Secret, %s', (_, value, text, count) => {
  const values = valuesOf([secret('db', value), object('Service', 'orders-db', {})])
  expect(copiesIn([configMap(text)], values)).toHaveLength(count)
})

test('a Secret that goes in is named once, and every other file is searched', () => {
  const [db, api, gone] = [secret('db', 'Zq7plum41'), secret('api', 'Kx2figOboe77'), secret('gone', 'Vr5limeCello08')]
  const start = [db, configMap('Zq7plum41')]
  const files = {
    'index.json': 'Vr5limeCello08',
    'setup.sh': 'Zq7plum41 Kx2figOboe77',
    'verify.sh': 'Vr5limeCello08',
    'solution.sh': 'Zq7plum41 Kx2figOboe77 Vr5limeCello08',
    'assets/exercise/01-objects.yaml': yamlOf(start),
  }
  expect(disclosureOf({ files, start, repair: [api] }, valuesOf([db, api], [gone]))).toEqual({
    start: ['shop/db'],
    solution: ['shop/api'],
    copies: [
      { secret: 'shop/gone', place: 'the description of the cluster', isInSolution: false },
      { secret: 'shop/api', place: 'the setup script', isInSolution: false },
      { secret: 'shop/gone', place: 'the checks', isInSolution: false },
      { secret: 'shop/gone', place: 'the solution', isInSolution: true },
    ],
  })
})
