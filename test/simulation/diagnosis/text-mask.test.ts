import { expect, test } from 'vitest'
import { RandomSource } from '../../../main/kernel/random.ts'
import { maskedData, secretMask } from '../../../main/explain/objects/secret-mask.ts'
import { typedSecrets, writtenSecrets } from '../../../preload/contract/secret-values.ts'
import { leakIn, secretValues } from '../../support/planted-secrets.ts'

const base64 = (text: string): string => Buffer.from(text).toString('base64')
const secretOf = (value: string) => ({ metadata: { name: 'app' }, data: { TOKEN: base64(value) } })
const names = [{ metadata: { name: 'ledger', namespace: 'shop' } }]
const maskOf = (value: string) => secretMask([secretOf(value)], () => names)

const forms: Record<string, (value: string) => string> = {
  plain: (value) => value,
  'lower case': (value) => value.toLowerCase(),
  'upper case': (value) => value.toUpperCase(),
  JSON: (value) => JSON.stringify(value),
  'JSON twice': (value) => JSON.stringify(JSON.stringify(value)),
  "Go's JSON": (value) => JSON.stringify(value).replace(/[<>&é]/g, (c) => `\\u00${c.charCodeAt(0).toString(16)}`),
  URL: encodeURIComponent,
  form: (value) => new URLSearchParams({ a: value }).toString().slice(2),
  HTML: (value) => value.replace(/[<>&"']/g, (c) => `&#${c.charCodeAt(0)};`),
  shell: (value) => `'${value.replaceAll("'", "'\\''")}'`,
  'other quotes': (value) => value.replaceAll('`', "'"),
  base64,
  'Basic credentials': (value) => base64(`ab:c:${value}`).slice(8),
  base64url: (value) => Buffer.from(value).toString('base64url'),
  hex: (value) => Buffer.from(value).toString('hex'),
}

test.each(Object.entries(forms))('no eight characters of a value remain, wherever it is cut: %s', (name, form) => {
  const random = new RandomSource(88).stream(name)
  for (let round = 0; round < 10; round++)
    for (const value of secretValues(random)) {
      const masked = maskOf(value)
      const printed = form(value)
      expect(masked(`error: ${printed} failed`), value).toMatch(/^error: \S{0,3}••••••\S{0,4} failed$/)
      const [start, end] = [random.float(), random.float()]
        .map((at) => Math.floor(at * printed.length))
        .sort((a, b) => a - b)
      expect(leakIn(masked(`a ${printed.slice(start, end)}…`), value)).toBeUndefined()
    }
})

test.each([
  ['hunter2', 'login `Hunter2` failed', 'login `••••••` failed'],
  ['"quoted-value"', 'got `quoted-value`.', 'got `••••••`.'],
  ['correct-horse-battery', 'for correc…', 'for ••••••…'],
  [
    'postgres://app:s3cr%40t@ledger.shop:5432/app',
    'password s3cr@t for ledger.shop:5432',
    'password •••••• for ledger.shop:5432',
  ],
  ['web-default-admin', 'user web-default-admin', 'user ••••••'],
  [
    'database: ledger\ncertificate-file: /a\npassword: xyzzy1',
    'The certificate of database xyzzy1',
    'The certificate of database ••••••',
  ],
  ['const answer = 1\nrun()', 'it does not answer in time', 'it does not answer in time'],
  ['const answer = 1\nrun()', 'line 1: const answer = 1', 'line 1: ••••••'],
  ['not purple monkey dish\nrun()', 'at purple monkey dinner', 'at •••••• dinner'],
  ['purple monkey', 'password purple monkez', 'password ••••••z'],
  ['user: a\nphrase: purple monkey', 'got purple monkey', 'got ••••••'],
  ['my-container-9f3k2', 'The container exits', 'The container exits'],
  ['secret', 'Secrets and secretKeyRef', 'Secrets and secretKeyRef'],
  ['ledger', 'Service ledger', 'Service ledger'],
  ['true', 'true', 'true'],
  ['5432', 'port 5432', 'port 5432'],
])('with the value %j, %j reads %j', (value, text, shown) => {
  expect(maskOf(value)(text)).toBe(shown)
})

test('every field is masked unless code reads it, and a Secret loses all its values', () => {
  const metadata = { name: 'a', annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{"pin":"1"}' } }
  const unchanged = { words: ['a'] }
  const data = {
    key: 'open-sesame',
    anyNewField: [['open-sesame']],
    unchanged,
    map: { metadata: {}, data: { key: 'open-sesame' } },
    secret: { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { pin: '1' } },
  }
  const shown = maskedData(data, maskOf('open-sesame'))
  expect(shown).toMatchObject({ key: 'open-sesame', anyNewField: [['••••••']], map: { data: { key: '••••••' } } })
  expect(shown.unchanged).toBe(unchanged)
  expect(JSON.stringify(shown.secret)).not.toContain('1\\"')
  expect(shown.secret.stringData).toEqual({ pin: '••••••' })
})

test('values are known from a command or a manifest that has stored nothing', () => {
  expect(typedSecrets('k create secret generic a --from-literal=k=one --token two'.split(' '))).toEqual(['one', 'two'])
  expect(typedSecrets(['k', 'patch', 'secret', 'a', '-p', '{"data":{"k":"three"}}'])).toEqual(['three'])
  const manifest = 'kind: ConfigMap\ndata:\n  a: b\n---\nkind: Secret\nstringData:\nk: four\nmetadata:\n  name: c'
  expect(writtenSecrets(manifest).filter(Boolean)).toEqual(['four'])
})
